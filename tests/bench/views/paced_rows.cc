// Appends rows to the table `readings` through `tusk ingest`, so many at each tick of 10 ms. It first prints the time of the first
// tick, in seconds of the monotonic clock.
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <thread>

#include "common/base/try.h"
#include "ingest/client/ingest_client.h"

namespace tusk::sql {
namespace {

constexpr std::chrono::milliseconds kTick{10};
// This prime scatters consecutive rows over the devices.
constexpr int64_t kStride = 15'485'863;

struct Reading {
  int32_t device = 0;
  int64_t reading = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return Columns("device", self.device, "reading", self.reading);
  }
};

Status SendRows(int64_t ticks, int64_t rows_per_tick, int64_t devices) {
  TUSK_ASSIGN(const IngestOptions options, IngestOptions::FromEnvironment());
  TUSK_ASSIGN(const IngestClient client, IngestClient::Connect(options));
  TUSK_ASSIGN(const WriteStream stream, client.CreateStream("readings", WriteStream::Type::kCommitted));
  TUSK_ASSIGN(auto writer, client.WriteStructs<Reading>(stream.name));
  const auto begin = std::chrono::steady_clock::now();
  std::printf("%f\n", std::chrono::duration<double>(begin.time_since_epoch()).count());
  std::fflush(stdout);
  for (int64_t tick = 0; tick < ticks; ++tick) {
    std::this_thread::sleep_until(begin + tick * kTick);
    for (int64_t row = tick * rows_per_tick; row < (tick + 1) * rows_per_tick; ++row)
      TUSK_TRY(writer.Add({static_cast<int32_t>(row * kStride % devices), row}));
    // A writer that has fallen behind sends all rows that are due in one request.
    if (std::chrono::steady_clock::now() < begin + (tick + 1) * kTick) TUSK_TRY(writer.Flush());
  }
  return writer.Finish().status();
}

}  // namespace
}  // namespace tusk::sql

int main(int argc, char** argv) {
  const tusk::Status status = argc != 4 ? tusk::InvalidArgument("usage: paced_rows TICKS ROWS_PER_TICK DEVICES")
                                        : tusk::sql::SendRows(std::atoll(argv[1]), std::atoll(argv[2]), std::atoll(argv[3]));
  if (!status.ok()) std::fprintf(stderr, "paced_rows: %s\n", status.message().c_str());
  return status.ok() ? 0 : 1;
}
