#include "python/bridge/connectors.h"

#include <map>
#include <stdexcept>
#include <vector>

#include "sqlgateway/api/table_stream.h"

namespace tusk::python {
namespace {

using boost::json::value_to;
using Texts = std::vector<std::string>;

// The type by which the operators of a changed program are matched is the kind of the source, not its place. A source whose records
// are part of the program has a definition, because its position means nothing among other records.
template <class S, class F>
stream::Origin<Record> Read(stream::Environment& env, const boost::json::value& node, std::shared_ptr<S> source, F record_of) {
  const bool can_be_idle = node.as_object().contains("idle_after_ms");
  const std::chrono::milliseconds idle_after(can_be_idle ? NumberAt(node, "idle_after_ms") : stream::kMaxTime);
  auto records = env.From(std::move(source), idle_after);
  stream::Node& added = *env.graph().nodes().back();
  added.type_text = TextAt(node, "connector");
  if (node.as_object().contains("definition")) added.layout.definition = TextAt(node, "definition");
  return std::move(records).Map(record_of).End();
}

Record RecordOfBytes(std::string_view bytes) { return {{}, bytes, 0}; }

std::shared_ptr<stream::Source<std::string>> NumbersUpTo(uint64_t count) {
  // A generator takes a count of 0 for no end.
  if (count == 0) return std::make_shared<stream::Collection<std::string>>(std::vector<stream::Collection<std::string>::Item>());
  return stream::Generated<std::string>([](uint64_t number) { return std::to_string(number); }, {.count = count});
}

stream::KafkaTopics TopicsOf(const boost::json::value& node) {
  stream::KafkaTopics topics;
  topics.bootstrap_servers = TextAt(node, "servers");
  topics.topics = value_to<Texts>(node.at("topics"));
  topics.bounded = node.at("bounded").as_bool();
  topics.properties = value_to<stream::KafkaProperties>(node.at("properties"));
  const std::string start = TextAt(node, "start");
  if (start == "latest") topics.starting_offsets = stream::Latest{};
  if (start == "timestamp") topics.starting_offsets = stream::SinceTimestamp{NumberAt(node, "timestamp")};
  if (start == "offsets")
    topics.starting_offsets = stream::SpecificOffsets{value_to<std::map<std::string, int64_t>>(node.at("offsets"))};
  return topics;
}

std::vector<sql::RowField> FieldsOfNode(const boost::json::value& node) {
  using enum sql::FieldKind;
  static const std::map<std::string, sql::FieldKind> kinds = {
      {"boolean", kBool},  {"smallint", kInt16}, {"integer", kInt32}, {"bigint", kInt64},       {"real", kFloat},
      {"double", kDouble}, {"text", kText},      {"date", kDate},     {"timestamp", kTimestamp}};
  std::vector<sql::RowField> fields;
  for (const Texts& field : value_to<std::vector<Texts>>(node.at("fields")))
    fields.push_back({field.at(0), kinds.at(field.at(1))});
  return fields;
}

void AppendRecordBytes(const Record& record, std::string* out) { out->append(record.value); }

void AppendKafkaMessage(const Record& record, std::string* out) {
  stream::KafkaMessage message;
  if (!record.key.empty()) message.key = record.key.substr(1);
  message.value = record.value;
  stream::AppendMessage(message, out);
}

stream::OutputSpec SpecOfSink(stream::Environment& env, const boost::json::value& node) {
  const std::string connector = TextAt(node, "connector");
  if (connector == "print") return stream::StandardOutput();
  if (connector == "collect") return {"collect"};
  if (connector == "files") {
    return stream::TextFiles(TextAt(node, "path"), {.bytes = static_cast<uint64_t>(NumberAt(node, "roll_bytes")),
                                                    .interval = std::chrono::milliseconds(NumberAt(node, "roll_ms"))});
  }
  if (connector == "kafka") {
    return stream::KafkaTopic(TextAt(node, "servers"), TextAt(node, "topic"),
                              value_to<stream::KafkaProperties>(node.at("properties")));
  }
  if (connector == "http") {
    return stream::HttpPost(TextAt(node, "url"), {.headers = value_to<std::map<std::string, std::string>>(node.at("headers")),
                                                  .ca_file = TextAt(node, "ca_file")});
  }
  if (connector == "postgres") {
    return stream::PostgresSinkSpec(env, TextAt(node, "connection"), TextAt(node, "table"),
                                    {.columns = value_to<Texts>(node.at("columns")),
                                     .upsert_key = value_to<Texts>(node.at("upsert_key")),
                                     .progress_table = TextAt(node, "progress_table")});
  }
  if (connector == "table") {
    return sql::TableSinkSpec(env, TextAt(node, "table"), value_to<Texts>(node.at("columns")),
                              {.upsert_key = value_to<Texts>(node.at("upsert_key"))});
  }
  throw std::invalid_argument("tusk_python has no sink of the kind " + connector);
}

}  // namespace

stream::Origin<Record> AddSource(stream::Environment& env, const boost::json::value& node) {
  const std::string connector = TextAt(node, "connector");
  const auto flag = [&node](std::string_view name) { return node.at(name).as_bool(); };
  if (connector == "numbers") return Read(env, node, NumbersUpTo(static_cast<uint64_t>(NumberAt(node, "count"))), &RecordOfBytes);
  if (connector == "files") {
    const stream::FolderOptions options{.follow = flag("follow"), .once = flag("once"), .encoding = TextAt(node, "encoding")};
    return Read(env, node, stream::LinesOf(env, TextAt(node, "path"), options), &RecordOfBytes);
  }
  if (connector == "kafka") {
    return Read(env, node, stream::RecordsOf(env, TopicsOf(node)), [](const stream::KafkaRecord& record) {
      return Record{record.tombstone ? "t" : "", record.value, 0};
    });
  }
  if (connector == "table") {
    const sql::FollowOptions options{flag("only_new"), flag("skip_changes"), flag("change_feed")};
    return Read(env, node, sql::RawRowsOf(env, TextAt(node, "table"), FieldsOfNode(node), options), &RecordOfBytes);
  }
  throw std::invalid_argument("tusk_python has no source of the kind " + connector);
}

void AddSink(stream::Environment& env, const boost::json::value& node, const stream::Origin<Record>& from) {
  const stream::OutputSpec spec = SpecOfSink(env, node);
  stream::Stream<Record>(from).To(spec, spec.kind == "kafka" ? &AppendKafkaMessage : &AppendRecordBytes);
}

}  // namespace tusk::python
