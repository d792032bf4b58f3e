// Writes the columns id, note and day of a table to OUT/rows, and how often each id has come to OUT/counts.
#include <signal.h>

#include "sqlgateway/api/table_stream.h"

using namespace tusk::stream;

struct Row {
  int64_t id = 0;
  std::optional<std::string_view> note;
  std::optional<std::chrono::sys_days> day;
  template <class Self>
  static auto Parts(Self& self) {
    return tusk::sql::Columns("id", self.id, "note", self.note, "day", self.day);
  }
};

// Returns an error in any case, whose message lists the fields if the table has any.
tusk::Status ReportFields(Environment& env) {
  const auto fields = tusk::sql::FieldsOfTable(env, env.arguments().Get("TABLE"));
  if (!fields.ok()) return fields.status();
  constexpr const char* kKindNames[] = {"bool", "int16", "int32", "int64", "float", "double", "text", "date", "timestamp"};
  std::string list;
  for (const auto& field : *fields) list += "[" + field.name + ": " + kKindNames[static_cast<int>(field.kind)] + "]";
  return tusk::InvalidArgument("the fields are " + list);
}

void FollowRows(Environment& env) {
  const tusk::mr::Context& arguments = env.arguments();
  if (arguments.Find("fields")) env.graph().Refuse(ReportFields(env));
  const std::string out = arguments.Get("OUT");
  const bool is_first_attempt = arguments.task().attempt.ends_with("_0");
  const auto rows =
      arguments.Find("external")
          ? env.From(tusk::sql::RowsOfFiles<Row>(env, arguments.Get("TABLE")))
          : env.From(tusk::sql::RowsOf<Row>(env, arguments.Get("TABLE"), {.skip_changes = arguments.Find("skip").has_value()}));
  rows.To(TextFiles(out + "/rows"), AsJson{"id", "note", "day"});
  // That it can be linked is the test: Kafka's client and PostgreSQL's parser have functions of the same names.
  if (const std::string servers = arguments.Get("kafka"); !servers.empty()) rows.To(KafkaTopic(servers, "rows"));
  rows.Each([is_first_attempt](const Row& row, Time) {
    if (is_first_attempt && row.note == "kill") ::raise(SIGKILL);
  });
  rows.KeyBy([](const Row& row) { return row.id; })
      .Aggregate(Count())
      .Map([](const auto& count) { return std::pair(count.key, count.value); })
      .To(TextFiles(out + "/counts"));
}

int main(int argc, char** argv) {
  tusk::mr::UsageText usage = StreamUsage("Follows a table; the first driver is killed at a row with the note \"kill\".");
  usage.positionals = {{"TABLE", "to follow", "shop.visits"}, {"OUT", "folder", "/out"}};
  usage.options = {{.name = "skip", .help = "pass over changes", .flag = true},
                   {.name = "external", .help = "the table is an external one", .flag = true},
                   {.name = "fields", .help = "fail with a list of the table's fields", .flag = true},
                   {.name = "kafka", .help = "brokers that get the rows, too"}};
  return tusk::sql::Main(argc, argv, FollowRows, usage);
}
