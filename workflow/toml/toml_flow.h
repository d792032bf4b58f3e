// The front end for flows in TOML. docs/workflows/reference.md describes the file.
//
// Errors: kInvalidArgument, with "file:line:column: " in front.
// Thread: any.
#pragma once

#include <string>

#include "common/base/result.h"
#include "workflow/model/flow.h"

namespace tusk::flow {

inline constexpr std::string_view kTomlFormat = "toml";

// The source's properties are values of the flow's parameters.
Result<FlowPtr> ReadTomlFlow(const FlowSource& source);

// Reads a local file and the scripts that it names, and checks them as ReadTomlFlow does.
Result<FlowSource> LoadTomlSource(const std::string& path, Properties parameters);

}  // namespace tusk::flow
