// Writes so many made-up readings through `tusk ingest`. With `pending` two streams share them, and one commit shows them all.
//
//   CREATE TABLE readings (id bigint, sensor varchar(8), taken timestamptz, celsius double precision);
//   write_readings readings 100000 [pending]
#include <cstdlib>
#include <iostream>

#include "common/base/try.h"
#include "ingest/client/ingest_client.h"

using namespace tusk;
using namespace tusk::sql;

struct Reading {
  int64_t id = 0;
  std::string sensor;
  Timestamp taken;
  std::optional<double> celsius;
  template <class Self>
  static auto Parts(Self& self) {
    return Columns("id", self.id, "sensor", self.sensor, "taken", self.taken, "celsius", self.celsius);
  }
};

// Answers the name of its stream.
Result<std::string> Write(const IngestClient& client, const std::string& table, WriteStream::Type type, int64_t from,
                          int64_t to) {
  TUSK_ASSIGN(const WriteStream stream, client.CreateStream(table, type));
  TUSK_ASSIGN(auto writer, client.WriteStructs<Reading>(stream.name));
  const Timestamp begin = std::chrono::sys_days(std::chrono::year(2026) / 1 / 1);
  for (int64_t id = from; id < to; ++id) {
    const auto celsius = id % 10 == 0 ? std::nullopt : std::optional(static_cast<double>(id % 80) / 2 - 10);
    TUSK_TRY(
        writer.Add({id, std::string("s").append(std::to_string(id % 1000)), begin + std::chrono::milliseconds(id), celsius}));
  }
  TUSK_ASSIGN(const int64_t rows, writer.Finish());
  for (const RowError& error : writer.TakeErrors()) std::cerr << "reading " << from + error.tag << ": " << error.message << '\n';
  std::cout << rows << " rows\n";
  return stream.name;
}

Status Run(const std::string& table, int64_t count, bool pending) {
  TUSK_ASSIGN(const IngestOptions options, IngestOptions::FromEnvironment());
  TUSK_ASSIGN(const IngestClient client, IngestClient::Connect(options));
  if (!pending) return Write(client, table, WriteStream::Type::kCommitted, 0, count).status();
  TUSK_ASSIGN(const std::string first, Write(client, table, WriteStream::Type::kPending, 0, count / 2));
  TUSK_ASSIGN(const std::string second, Write(client, table, WriteStream::Type::kPending, count / 2, count));
  return client.Commit({first, second});
}

int main(int argc, char** argv) {
  const Status status =
      argc < 3 ? InvalidArgument("usage: write_readings TABLE COUNT [pending]") : Run(argv[1], std::atoll(argv[2]), argc > 3);
  if (!status.ok()) std::cerr << "write_readings: " << status.message() << '\n';
  return status.ok() ? 0 : 1;
}
