#include "dfs/client/paced_writes.h"

#include <mutex>
#include <set>
#include <utility>

#include "common/base/try.h"

namespace tusk::dfs {
namespace {

using Pace = std::shared_ptr<const PacedWrites::Options>;

// The functions of a pace are called only under the mutex and while the pace is in the set, so never after its owner is gone.
struct ActivePaces {
  static ActivePaces& OfProcess() {
    static auto* const active = new ActivePaces;
    return *active;
  }

  std::mutex mutex;
  std::set<Pace> paces;
};

class PacedOutputStream final : public OutputStream {
 public:
  PacedOutputStream(std::unique_ptr<OutputStream> out, Pace pace) : out_(std::move(out)), pace_(std::move(pace)) {}

  using OutputStream::Write;
  Status Write(std::span<const std::byte> data) override {
    while (true) {
      const uint64_t left_in_step = pace_->step_bytes - position() % pace_->step_bytes;
      if (data.size() < left_in_step) return out_->Write(data);
      TUSK_TRY(out_->Write(data.first(left_in_step)));
      data = data.subspan(left_in_step);
      if (ShouldSync()) TUSK_TRY(out_->Sync());
    }
  }
  Status Flush() override { return out_->Flush(); }
  Status Sync() override { return out_->Sync(); }
  Status Close() override { return out_->Close(); }
  uint64_t position() const override { return out_->position(); }
  const FileStatus& file() const override { return out_->file(); }

 private:
  bool ShouldSync() const {
    ActivePaces& active = ActivePaces::OfProcess();
    const std::lock_guard lock(active.mutex);
    return active.paces.contains(pace_) && pace_->should_sync();
  }

  const std::unique_ptr<OutputStream> out_;
  const Pace pace_;
};

}  // namespace

PacedWrites::PacedWrites(Options options) : options_(std::make_shared<const Options>(std::move(options))) {
  ActivePaces& active = ActivePaces::OfProcess();
  const std::lock_guard lock(active.mutex);
  active.paces.insert(options_);
}

PacedWrites::~PacedWrites() {
  ActivePaces& active = ActivePaces::OfProcess();
  const std::lock_guard lock(active.mutex);
  active.paces.erase(options_);
}

std::unique_ptr<OutputStream> PacedWrites::Apply(std::unique_ptr<OutputStream> stream) {
  ActivePaces& active = ActivePaces::OfProcess();
  const std::lock_guard lock(active.mutex);
  for (const Pace& pace : active.paces) {
    if (pace->applies_to(stream->file().path)) return std::make_unique<PacedOutputStream>(std::move(stream), pace);
  }
  return stream;
}

}  // namespace tusk::dfs
