#include "ingest/load/load_once.h"

#include "common/base/try.h"
#include "ingest/load/load_state.h"

namespace tusk::sql::load {
namespace {

using Phase = LoadState::Phase;

constexpr uint64_t kMaxStateBytes = 64 << 10;

class Load {
 public:
  Load(const IngestClient& client, storage::Disk& disk, const LoadSteps& steps) : client_(client), disk_(disk), steps_(steps) {}

  Result<LoadResult> Run() {
    TUSK_TRY(Recall());
    result_.was_done = state_.phase == Phase::kDone;
    if (result_.was_done) return result_;
    if (state_.stream.empty()) {
      TUSK_ASSIGN(const WriteStream stream, client_.CreateStream(steps_.table, WriteStream::Type::kPending));
      state_ = {steps_.identity, stream.name};
      TUSK_TRY(Store(Phase::kWriting));
    }
    if (state_.phase == Phase::kWriting) {
      TUSK_TRY(Write());
      TUSK_TRY(Store(Phase::kCommitting));
    }
    const char* const advice = steps_.state_file.empty() ? "look into the table" : "run the same command again, which finds out";
    TUSK_TRY(client_.Commit({state_.stream}).WithContext(std::string("the rows may be loaded or not (") + advice + ")"));
    // Without this note the next run repeats the commit, to the same end.
    (void)Store(Phase::kDone);
    return result_;
  }

 private:
  // Leaves `state_` empty where the load begins anew.
  Status Recall() {
    if (steps_.state_file.empty()) return OkStatus();
    const auto text = storage::ReadFile(disk_, steps_.state_file, kMaxStateBytes);
    if (text.status().code() == Code::kNotFound || (text.ok() && text->empty())) return OkStatus();
    const auto found = text.ok() ? DecodeLoadState(*text) : text.status();
    TUSK_TRY(found.status().WithContext("cannot use " + steps_.state_file + " for --state"));
    const bool writes = found->phase == Phase::kWriting;
    const bool is_spent = writes ? !steps_.can_repeat : found->phase == Phase::kDone && steps_.again;
    if (found->identity != steps_.identity || is_spent) return OkStatus();
    const auto stream = client_.GetStream(found->stream);
    if (stream.ok()) {
      result_.rows = result_.rows_before = stream->rows;
    } else if (stream.status().code() != Code::kNotFound) {
      return stream.status();
    } else if (writes || steps_.again) {
      return OkStatus();
    } else if (found->phase == Phase::kCommitting) {
      return FailedPrecondition("this load has ended during its commit, and the server has forgotten its stream since; if " +
                                steps_.table + " lacks the rows, say --again");
    }
    state_ = *found;
    return OkStatus();
  }

  Status Write() {
    // No row is ever left out, so a row's offset is its number in every run.
    TUSK_ASSIGN(const auto writer, client_.WriteJson(state_.stream, {.from = 0, .on_refused = steps_.refused}));
    TUSK_TRY(steps_.add_rows(*writer));
    TUSK_ASSIGN(result_.rows, writer->Finish());
    result_.dead_letters = writer->dead_letters();
    if (result_.rows == writer->next_offset()) return OkStatus();
    return FailedPrecondition("an earlier run has sent " + std::to_string(result_.rows) + " rows where there are " +
                              std::to_string(writer->next_offset()) + " now; remove " + steps_.state_file + " to begin anew");
  }

  Status Store(Phase phase) {
    state_.phase = phase;
    if (steps_.state_file.empty()) return OkStatus();
    return storage::WriteFileAtomically(disk_, steps_.state_file, EncodeLoadState(state_))
        .WithContext("cannot keep the state of the load");
  }

  const IngestClient& client_;
  storage::Disk& disk_;
  const LoadSteps& steps_;
  LoadState state_;
  LoadResult result_;
};

}  // namespace

Result<LoadResult> LoadOnce(const IngestClient& client, storage::Disk& disk, const LoadSteps& steps) {
  return Load(client, disk, steps).Run();
}

}  // namespace tusk::sql::load
