// The source of a subscription that finds changes by queries, with any driver.
//
// Its position is JSON, with the number of polls that have found changes and what each table's poller has to remember.
// Thread: one.
#pragma once

#include <memory>

#include "ingest/databases/capture/change_source.h"
#include "ingest/databases/capture/source_options.h"

namespace tusk::databases::polling {

Result<std::unique_ptr<capture::ChangeSource>> OpenPollingSource(const capture::SourceOptions& options);

}  // namespace tusk::databases::polling
