// librdkafka's objects, owned, and its errors as values.
//
// Thread: as librdkafka's: any.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <string>

#include <librdkafka/rdkafka.h>

#include "common/base/result.h"
#include "mapreduce/datastream/connectors/kafka.h"

namespace tusk::stream {

struct KafkaDeleter {
  void operator()(rd_kafka_t* client) const { rd_kafka_destroy(client); }
  void operator()(rd_kafka_conf_t* settings) const { rd_kafka_conf_destroy(settings); }
  void operator()(rd_kafka_topic_t* topic) const { rd_kafka_topic_destroy(topic); }
  void operator()(rd_kafka_queue_t* queue) const { rd_kafka_queue_destroy(queue); }
  void operator()(rd_kafka_error_t* error) const { rd_kafka_error_destroy(error); }
  void operator()(rd_kafka_headers_t* headers) const { rd_kafka_headers_destroy(headers); }
  void operator()(rd_kafka_topic_partition_list_t* list) const { rd_kafka_topic_partition_list_destroy(list); }
  void operator()(rd_kafka_consumer_group_metadata_t* group) const { rd_kafka_consumer_group_metadata_destroy(group); }
  void operator()(const rd_kafka_metadata_t* metadata) const { rd_kafka_metadata_destroy(metadata); }
};
template <class T>
using KafkaOwned = std::unique_ptr<T, KafkaDeleter>;

// What a client reports through its callbacks, which run while somebody polls it. It must outlive the client.
class KafkaEvents {
 public:
  std::function<void(const rd_kafka_message_t& message)> on_delivery;

  // Runs the callbacks that are due. Returns kPermissionDenied if a broker has refused a login or a certificate since the last
  // call. librdkafka reports that only here, and lets the request that waits for the broker time out.
  Status TakeLoginFailure(rd_kafka_t* client);
  // Grows whenever a connection is lost.
  uint64_t connection_errors() const { return connection_errors_; }
  void OnError(rd_kafka_resp_err_t error, const char* reason);

 private:
  std::atomic<uint64_t> connection_errors_ = 0;
  std::mutex mutex_;
  Status login_failure_;
};

// `fixed` belongs to the stream, and refuses another value among the user's; these stand before `defaults`.
struct KafkaSettings {
  KafkaProperties fixed{}, defaults{};
  KafkaEvents* events = nullptr;
};
Result<KafkaOwned<rd_kafka_t>> MakeKafkaClient(rd_kafka_type_t type, const KafkaProperties& users, const KafkaSettings& settings);

// "cannot read the topic events at kafka-1:9092: ...", with kIoError for what may pass.
Status FromKafka(rd_kafka_resp_err_t error, const std::string& what);

}  // namespace tusk::stream
