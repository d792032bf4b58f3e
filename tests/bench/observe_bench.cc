// Processor time of one log record, and of what a request adds to metrics; tests/system/cluster/monitoring/measure.py multiplies them with how
// many there are. usage: observe_bench FOLDER
#include <glog/logging.h>

#include <cstdio>
#include <ctime>

#include "common/observe/logging.h"
#include "common/observe/metrics.h"

namespace {

template <class Work>
double SecondsOfEach(int times, Work work) {
  const std::clock_t begin = std::clock();
  for (int i = 0; i < times; ++i) work(i);
  return static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC / times;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) return std::fprintf(stderr, "usage: observe_bench FOLDER\n"), 2;
  tusk::observe::InitLogging({.component = "observe_bench", .directory = argv[1], .json = true});
  tusk::observe::Metrics metrics;
  auto& counter = metrics.Counter("tusk_bench_total", "Requests.");
  auto& histogram = metrics.Histogram("tusk_bench_seconds", "Requests.", tusk::observe::LatencyBuckets());
  const double record_s = SecondsOfEach(100'000, [](int i) { LOG(INFO) << "job_1767225600_" << i << " has ended: SUCCEEDED"; });
  const double count_s = SecondsOfEach(5'000'000, [&](int i) {
    counter.Increment();
    histogram.Observe(i % 1000 * 1e-5);
  });
  std::printf("%g %g\n", record_s, count_s);
}
