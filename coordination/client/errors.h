// A sentence for each error of the service.
//
// Thread: a pure function.
#pragma once

#include <span>
#include <string_view>

#include "common/base/result.h"
#include "coordination/tree/response_cache.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

Status ToStatus(ZError error, std::string_view path);
// Of a change: the first operation that failed says why; a fence says it in its own words.
Status ToStatus(std::span<const Operation> operations, const Outcome& outcome);

}  // namespace tusk::coordination
