// A stream for tests of the PostgreSQL sink. It appends a row for each number below COUNT to one table, and upserts the latest
// number of each key into another. Each seventh number deletes its key.
#include "mapreduce/datastream/main.h"

namespace tusk::stream {
namespace {

struct NumberRow {
  int64_t id = 0;
  std::optional<std::string> note{};
  double half = 0;
  bool is_even = false;
  std::chrono::sys_time<std::chrono::milliseconds> at{};
  template <class Self>
  static auto Parts(Self& self) {
    return mr::Columns("id", self.id, "No\"te", self.note, "half", self.half, "is_even", self.is_even, "at", self.at);
  }
};

void DefinePostgresRows(Environment& env) {
  const auto argument = [&env](const char* name) { return env.arguments().Get(name); };
  const GeneratorOptions options{.count = std::stoull(argument("COUNT")), .rate = std::stod(argument("rate")), .splits = 1};
  const auto numbers = env.From(Generated<int64_t>([](uint64_t number) { return static_cast<int64_t>(number); }, options));
  const auto row_of = [nul_at = argument("nul-at")](int64_t id) {
    const std::optional<std::string> notes[] = {std::nullopt, "", "'); DROP TABLE numbers; --", "a,\"b\"\r\n\\.\n\\N $1",
                                                " \u00e9\u4e0a "};
    const std::chrono::milliseconds since_1970(id * 1001 - 5000);
    return NumberRow{id, std::to_string(id) == nul_at ? std::string("a\0b", 3) : notes[id % 5], static_cast<double>(id) / 2,
                     id % 2 == 0, decltype(NumberRow::at)(since_1970)};
  };
  if (!argument("append").empty()) numbers.Map(row_of).To(PostgresTable(env, argument("CONNECTION"), argument("append")));
  if (argument("upsert").empty()) return;
  // Keys such as 5 and 05 are equal for the server.
  const auto change_of = [](int64_t id) {
    return std::tuple(std::string(id % 3 == 0 ? "0" : "") + std::to_string(id % 17), id, id % 7 == 0 ? "delete" : "upsert");
  };
  const PostgresOptions upsert{.columns = {"key", argument("column"), "_change_type"}, .upsert_key = {argument("key")}};
  numbers.Map(change_of).To(PostgresTable(env, argument("CONNECTION"), argument("upsert"), upsert));
}

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) {
  auto usage = tusk::stream::StreamUsage("Writes numbers to PostgreSQL.");
  usage.positionals = {{"CONNECTION", "a connection string"}, {"COUNT", "how many numbers"}};
  usage.options = {{"rate", "numbers a second; 0: all at once", "0"},
                   {"append", "the table for all rows", ""},
                   {"upsert", "the table for the latest number of each key", ""},
                   {"column", "its column for the number", "latest"},
                   {"key", "its key", "key"},
                   {"nul-at", "the number whose note has a NUL", ""}};
  return tusk::stream::Main(argc, argv, tusk::stream::DefinePostgresRows, usage);
}
