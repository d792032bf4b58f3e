// When a reader of the DFS gets the records of stream_keys: the time from the moment at which each was due, and the longest in which nothing came.
//
//   stream_readable /out --rate 10000 --seconds 20      prints one JSON object
#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <thread>
#include <vector>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "dfs/client/file_system.h"
#include "mapreduce/submit/client_config.h"

namespace tusk::stream {
namespace {

using WallClock = std::chrono::system_clock;
constexpr std::chrono::microseconds kLookAgain{300};

double NowMillis() { return std::chrono::duration<double, std::milli>(WallClock::now().time_since_epoch()).count(); }

// The files of a stream's only output, from where they end now.
class Follower {
 public:
  Follower(dfs::FileSystem* files, std::string folder) : files_(*files), folder_(std::move(folder)) {}
  Status Begin() {
    TUSK_TRY(FindNewest());
    TUSK_ASSIGN(const auto in, files_.Open(path_));
    position_ = in->length();
    return OkStatus();
  }
  // What has come since the last call; empty also while the file cannot be read.
  std::string Next() {
    const auto in = files_.Open(path_);
    if (!in.ok() || (*in)->length() <= position_) {
      // Complete: the next one comes, or is there.
      if (in.ok() && !(*in)->file().under_construction) static_cast<void>(FindNewest());
      return {};
    }
    std::string bytes((*in)->length() - position_, '\0');
    const auto count = (*in)->ReadAt(position_, std::as_writable_bytes(std::span(bytes)));
    bytes.resize(count.ok() ? *count : 0);
    position_ += bytes.size();
    return bytes;
  }

 private:
  Status FindNewest() {
    TUSK_ASSIGN(const auto all, files_.List(folder_));
    if (all.empty()) return NotFound("there is no file in " + folder_);
    // The names sort in the order in which the files were written.
    const std::string& newest = all.back().path;
    if (newest != path_) path_ = newest, position_ = 0;
    return OkStatus();
  }

  dfs::FileSystem& files_;
  const std::string folder_;
  std::string path_;
  uint64_t position_ = 0;
};

struct Arrival {
  double due_after_begin = 0, at = 0;
};

Status Measure(dfs::FileSystem* files, const std::string& folder, double rate, double seconds) {
  Follower follower(files, folder);
  TUSK_TRY(follower.Begin());
  std::vector<Arrival> arrivals;
  std::string text;
  // The first record was due when this is lowest: the clock of a batch less the due time of its last record.
  double begin = 1e300, longest_pause = 0;
  const double end = NowMillis() + seconds * 1000;
  double last = NowMillis();
  for (double now = last; now < end; now = NowMillis()) {
    text += follower.Next();
    now = NowMillis();
    const size_t whole = text.rfind('\n') + 1;  // 0: no line has come
    if (whole == 0) {
      std::this_thread::sleep_for(kLookAgain);
      continue;
    }
    longest_pause = std::max(longest_pause, now - last);
    last = now;
    for (size_t at = 0; at < whole; at = text.find('\n', at) + 1) {
      uint64_t number = 0, clock = 0;
      const auto [tab, error] = std::from_chars(text.data() + at, text.data() + whole, number);
      std::from_chars(tab + 1, text.data() + whole, clock);
      begin = std::min(begin, static_cast<double>(clock) - static_cast<double>(number + 1) * 1000 / rate);
      arrivals.push_back({static_cast<double>(number) * 1000 / rate, now});
    }
    text.erase(0, whole);
  }
  longest_pause = std::max(longest_pause, NowMillis() - last);
  std::vector<double> latencies;
  for (const Arrival& one : arrivals) latencies.push_back(one.at - begin - one.due_after_begin);
  std::sort(latencies.begin(), latencies.end());
  const auto at = [&latencies](double share) {
    return latencies.empty() ? -1 : latencies[static_cast<size_t>(share * static_cast<double>(latencies.size() - 1))];
  };
  std::printf("%s\n", JsonObject("records", latencies.size(), "p50_ms", at(0.5), "p99_ms", at(0.99), "longest_ms", at(1),
                                 "longest_pause_ms", longest_pause)
                          .c_str());
  return OkStatus();
}

int Main(int argc, char** argv) {
  std::string folder, config_file;
  double rate = 10'000, seconds = 20;
  CLI::App app("When readers get the records of stream_keys.", "stream_readable");
  app.add_option("FOLDER", folder, "that the stream writes")->required();
  app.add_option("--rate", rate, "of the stream, a second");
  app.add_option("--seconds", seconds, "to look on");
  app.add_option("--conf", config_file, "the cluster's configuration file")->envname("TUSK_CONF");
  if (const auto code = cli::Parse(app, {argv + 1, argv + argc})) return *code;
  const auto config = mr::LoadClientConfig("stream_readable", config_file, {});
  if (!config) return cli::kExitUsage;
  const auto run = [&]() -> Status {
    TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(*config));
    TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(options));
    return Measure(files.get(), folder, rate, seconds);
  };
  const Status status = run();
  return status.ok() ? cli::kExitOk : cli::Fail("stream_readable", status);
}

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) { return tusk::stream::Main(argc, argv); }
