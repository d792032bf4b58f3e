// Where the records of a flow come from.
//
// Errors: what Read answers ends the flow; what concerns one file or connection is told to a WarningHandler, and the rest goes on.
// Thread: one.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "common/base/clock.h"
#include "ingest/collect/record_splitter.h"
#include "ingest/collect/settings.h"

namespace tusk::collect {

// Records that trickle are gathered for so long: a batch costs three syncs here and one in the DFS.
inline constexpr std::chrono::milliseconds kGatherTime{200};

class Source {
 public:
  virtual ~Source() = default;
  // Adds what there is, until the batch is full; waits no longer than kGatherTime.
  virtual Status Read(Batch* batch) = 0;
  // For a source that goes on behind the last record that was read; empty where that cannot be done.
  virtual std::string Position() const { return {}; }
  virtual bool ended() const = 0;
};

using WarningHandler = std::function<void(const Status& what)>;

struct SourceOptions {
  FlowSettings flow;
  std::string position;  // empty: the beginning
  bool once = false;     // it ends with what is there
  WarningHandler warn;
  std::string host{};
};

// kInvalidArgument: the position is one of another kind of source.
Result<std::unique_ptr<Source>> OpenFiles(SourceOptions options, const Clock& clock);
Result<std::unique_ptr<Source>> OpenJournal(const SourceOptions& options);
Result<std::unique_ptr<Source>> OpenSyslog(const SourceOptions& options);
Result<std::unique_ptr<Source>> OpenStandardInput(const SourceOptions& options);

inline Status OfAnotherSource(const FlowSettings& flow) {
  return InvalidArgument("the spool of the flow " + flow.name + " is that of another kind of source; give the flow another name");
}

}  // namespace tusk::collect
