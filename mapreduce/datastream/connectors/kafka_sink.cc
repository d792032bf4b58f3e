// Writes beside the stream's work: what is committed meanwhile goes into one transaction then.
#include <condition_variable>
#include <mutex>
#include <thread>

#include "common/base/try.h"
#include "mapreduce/datastream/connectors/kafka_message.h"
#include "mapreduce/datastream/connectors/kafka_writer.h"
#include "mapreduce/datastream/runtime/driver.h"

namespace tusk::stream {
namespace {

constexpr size_t kMaxWaitingBytes = 64 << 20;

class KafkaSink final : public ExternalSink {
 public:
  KafkaSink(OutputSpec spec, std::string stream) : spec_(std::move(spec)), stream_(std::move(stream)) {}
  ~KafkaSink() override {
    {
      std::lock_guard lock(mutex_);
      stop_ = true;
    }
    changed_.notify_all();
    if (thread_.joinable()) thread_.join();
  }

  Status Take(uint64_t batch, const OutputPart& part) override {
    std::unique_lock lock(mutex_);
    if (!thread_.joinable())
      thread_ = std::thread([this, name = "tusk-" + stream_ + "-" + std::to_string(part.node)] { Work(name); });
    changed_.wait(lock, [this] { return !status_.ok() || waiting_bytes_ < kMaxWaitingBytes; });
    TUSK_TRY(status_);
    waiting_.push_back({batch, part.bytes});
    waiting_bytes_ += part.bytes.size();
    changed_.notify_all();
    return OkStatus();
  }
  Status Settle() override {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !status_.ok() || (waiting_.empty() && !writes_); });
    return status_;
  }

 private:
  void Work(const std::string& name) {
    KafkaWriter writer(spec_, name, &stop_, tell_waiting, reject);
    std::unique_lock lock(mutex_);
    while (status_.ok()) {
      changed_.wait(lock, [this] { return stop_ || !waiting_.empty(); });
      if (stop_) return;  // the next driver gives again what waits
      const std::vector<KafkaBatch> batches = std::exchange(waiting_, {});
      waiting_bytes_ = 0;
      writes_ = true;
      changed_.notify_all();
      lock.unlock();
      Status written = writer.Write(batches);
      lock.lock();
      status_ = std::move(written);
      writes_ = false;
      changed_.notify_all();
    }
  }

  const OutputSpec spec_;
  const std::string stream_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<KafkaBatch> waiting_;
  size_t waiting_bytes_ = 0;
  bool writes_ = false;
  Status status_;  // of the first transaction that could not be written
  std::atomic<bool> stop_ = false;
  std::thread thread_;
};

}  // namespace

KafkaTopicOutput KafkaTopic(std::string bootstrap_servers, std::string topic, KafkaProperties properties) {
  std::map<std::string, std::string> options = {{std::string(kKafkaServers), std::move(bootstrap_servers)},
                                                {std::string(kKafkaTopic), std::move(topic)}};
  for (const auto& [name, value] : properties) options[std::string(kKafkaProperty) + name] = value;
  const auto make = [](const OutputSpec& spec, const std::string& stream) -> Result<std::unique_ptr<ExternalSink>> {
    return std::unique_ptr<ExternalSink>(std::make_unique<KafkaSink>(spec, stream));
  };
  return {{"kafka", std::move(options), true, make}};
}

}  // namespace tusk::stream
