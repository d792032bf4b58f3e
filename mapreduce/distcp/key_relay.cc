#include "mapreduce/distcp/key_relay.h"

#include <condition_variable>
#include <cstdio>
#include <mutex>
#include <optional>
#include <utility>

#include "common/base/field_codec.h"
#include "common/base/try.h"
#include "common/s3/settings.h"
#include "dfs/client/atomic_file.h"

namespace tusk::mr::distcp {
namespace {

constexpr std::chrono::seconds kRelayEvery{1};
constexpr uint64_t kMaxRelayedBytes = 2 << 20;
// A map asks for keys by making the directory.
constexpr char kKeysDirectory[] = "/keys", kKeysFile[] = "/keys/current";

Status WriteRelayedKeys(dfs::FileSystem& fs, const std::string& job_directory, const s3::Account& keys) {
  const std::string bytes = EncodeFields(keys);
  dfs::AtomicWrite write;
  write.create.overwrite = true;
  write.create.mode = dfs::NewMode{0600, 0600};
  return dfs::WriteFileAtomically(fs, job_directory + kKeysFile, write,
                                  [&bytes](const dfs::Sink& sink) { return sink(std::as_bytes(std::span(bytes))); });
}

void RelayKeys(const std::stop_token& stop, const std::string& file, const std::string& profile, dfs::FileSystem& fs,
               const std::string& job_directory) {
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  bool is_asked = false;
  s3::Account relayed;
  Status last_failure;
  while (!stopped.wait_for(lock, stop, kRelayEvery, [&stop] { return stop.stop_requested(); })) {
    if (!is_asked) {
      is_asked = fs.Stat(job_directory + kKeysDirectory).ok();
      if (!is_asked) continue;
      std::fprintf(stderr, "S3 has refused a map; the maps now get the keys of %s whenever it changes\n", file.c_str());
    }
    const Result<s3::Account> keys = s3::ReadKeys(file, profile);
    if (keys.ok() && keys->HasKeysOf(relayed)) continue;
    const Status written = keys.ok() ? WriteRelayedKeys(fs, job_directory, *keys) : keys.status();
    if (written.ok()) relayed = *keys;
    if (!written.ok() && written.code() != last_failure.code())
      std::fprintf(stderr, "cannot hand keys to the maps yet: %s\n", written.message().c_str());
    last_failure = written;
  }
}

}  // namespace

KeyRelay::KeyRelay(const config::Config& config, dfs::FileSystem& fs, const std::string& job_directory) {
  const std::string file = config.Get(s3::kCredentialsFile), profile = config.Get(s3::kProfile);
  if (file.empty()) return;
  thread_ = std::jthread(
      [file, profile, &fs, job_directory](const std::stop_token& stop) { RelayKeys(stop, file, profile, fs, job_directory); });
}

Result<s3::Account> FetchRelayedKeys(dfs::FileSystem& fs, const std::string& job_directory) {
  const Result<std::string> bytes = dfs::ReadWholeFile(fs, job_directory + kKeysFile, kMaxRelayedBytes);
  if (bytes.status().code() == Code::kNotFound) {
    const Status asked = fs.Mkdirs(job_directory + kKeysDirectory, false, dfs::NewMode{0700, 0700});
    if (asked.code() != Code::kAlreadyExists) TUSK_TRY(asked);
    return NotFound("the command that submitted the job has handed on no keys; it must keep running");
  }
  TUSK_TRY(bytes.status());
  std::optional<s3::Account> keys = DecodeFields<s3::Account>(*bytes);
  if (!keys) return Corruption("the keys that were handed on are malformed");
  return *std::move(keys);
}

}  // namespace tusk::mr::distcp
