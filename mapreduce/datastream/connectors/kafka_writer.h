// Writes what a stream has committed into a topic: some batches in one transaction, with the number of the last.
//
// The number is an offset of a consumer group, which the transaction commits: either both are there or none. So whoever writes for this output first
// shuts out an older writer, then reads how far it came, and leaves out what has arrived. A transaction that the broker has given up is sent again.
// Errors:   kIoError: the brokers could not be reached, or did not take the records, for half a minute; others: they never will.
// Recovery: another writer with the same name goes on.
// Thread:   one.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "mapreduce/datastream/connectors/kafka_client.h"
#include "mapreduce/datastream/runtime/driver.h"

namespace tusk::stream {

struct KafkaBatch {
  uint64_t number = 0;
  std::string records{};  // as OutputPart has them
};

class KafkaWriter {
 public:
  // `name`: no other output has it. When `stop` turns, it tries no more. `tell`: why it tries again; ok: it has written.
  // `reject` gets the records that Kafka will never take. Without it, such a record is an error.
  KafkaWriter(const OutputSpec& spec, const std::string& name, const std::atomic<bool>* stop,
              std::function<void(const Status& why)> tell, ExternalSink::Reject reject = nullptr);
  Status Write(const std::vector<KafkaBatch>& batches);

 private:
  // The batch of a record, and its index there.
  using RecordId = std::pair<uint64_t, uint64_t>;
  struct Produced {
    RecordId id{};
    std::string_view record{};
    rd_kafka_resp_err_t refusal = RD_KAFKA_RESP_ERR_NO_ERROR;
  };

  void Tell(const Status& why);
  void OnDelivery(const rd_kafka_message_t& message);
  // After a failed transaction. Returns whether another attempt would get further.
  Result<bool> NarrowDownRefusals();
  Status Reject(const Produced& produced);
  Status Flush();
  Status Begin();
  Status ReadMark();
  Status Send(const std::vector<KafkaBatch>& batches);
  Status Produce(const std::vector<KafkaBatch>& batches);
  Status Produce(RecordId id, std::string_view record);
  Status Call(const std::string& what, const std::function<rd_kafka_error_t*()>& call);
  Status Refused(rd_kafka_resp_err_t error, size_t bytes) const;
  bool GivesUp() const { return stop_ || std::chrono::steady_clock::now() >= give_up_; }

  const std::string servers_, topic_;
  std::string transactional_id_, group_;
  const std::atomic<bool>& stop_;
  const std::function<void(const Status& why)> tell_;
  const ExternalSink::Reject reject_;
  bool waits_ = false;  // and has said so
  KafkaProperties properties_;
  std::chrono::steady_clock::time_point give_up_{}, next_{};
  uint64_t arrived_ = 0;            // the last batch that the topic has
  Status failed_;                   // why the broker did not take the first record that it refused in this transaction
  std::vector<Produced> produced_;  // in this transaction
  // A broker refuses all records of a request if it refuses one, so such records are suspects until each was sent alone.
  std::set<RecordId> suspects_, rejected_;
  KafkaEvents events_;
  KafkaOwned<rd_kafka_t> producer_;
};

}  // namespace tusk::stream
