// Debezium's events, as KEY, a tab and VALUE: an event that is accepted has a value for each column, and a key without NULL.
#include <glog/logging.h>

#include <fstream>

#include "ingest/databases/debezium/event_stream.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  std::vector<std::string> seeds{"items (id integer, price numeric(10,2), note text[]); t (at timestamp(3))",
                                 R"({"partitions":{"t-0":["1",2,3,4,false]},"tables":[["s","t",[["id","integer"]],[0]]]})"};
  for (const char* name : {"/postgres.events", "/mariadb.events"}) {
    std::ifstream file(std::string(TUSK_DEBEZIUM_EVENTS) + name);
    CHECK(file.is_open());
    for (std::string line; std::getline(file, line);) seeds.push_back(line.substr(line.find('\t') + 1));
  }
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace debezium = tusk::databases::debezium;
  const std::string input(tusk::fuzz::View(data, size));
  if (const auto stream = debezium::EventStream::FromPosition(input); stream.ok())
    CHECK_EQ(debezium::EventStream::FromPosition(stream->position()).value().position(), stream->position());
  auto declared = debezium::ParseDeclaredTables(input);
  debezium::EventDecoder decoder(declared.ok() ? std::move(*declared) : std::map<std::string, debezium::FieldTypes>());
  const size_t tab = input.find('\t');
  const auto decoded = decoder.Decode(input.substr(0, tab), input.substr(tab + 1));
  if (!decoded.ok()) return 0;
  const std::optional<debezium::Event>& event = *decoded;
  if (!event || event->operation == 't' || !event->problem.empty()) return 0;
  CHECK_EQ(event->values.size(), event->table.columns.size());
  CHECK(!event->table.key.empty());
  for (const size_t column : event->table.key)
    CHECK(event->values.at(column).kind == tusk::databases::capture::Value::Kind::kText);
  return 0;
}
