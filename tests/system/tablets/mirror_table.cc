// A stream for test_changes.py. It repeats the changes of TABLE in TABLE-copy, and counts them by row in windows of commit time,
// which it adds up in TABLE-counts.
#include "tablets/streams/table_streams.h"

namespace tusk::tablets {
namespace {

void DefineMirror(stream::Environment& env) {
  using std::chrono::milliseconds;
  const std::string table = env.arguments().Get("TABLE"), split = env.arguments().Get("split");
  ChangeOptions options{.only_new = env.arguments().Find("only-new").has_value(), .heartbeat = milliseconds(300)};
  if (!split.empty()) options.splits = {split};
  const auto changes = ChangesOf(env, table, options);
  changes.Map([](const TableChange& change) {
           return RowMutation{change.key, change.mutations};
         })
      .To(SortedTable(env, table + "-copy"));
  changes.Map([](const TableChange& change) { return change.key; })
      .KeyBy([](const std::string& key) { return key; })
      .Window(stream::Tumbling{milliseconds(200)})
      .Aggregate(stream::Count())
      .Map([](const auto& count) {
        return RowMutation{std::string(count.key), {AddToCell("s", "n", static_cast<int64_t>(count.value))}};
      })
      .To(SortedTable(env, table + "-counts"));
}

}  // namespace
}  // namespace tusk::tablets

int main(int argc, char** argv) {
  auto usage = tusk::stream::StreamUsage("Repeats and counts the changes of a sorted table.");
  usage.positionals = {{"TABLE", "the table to follow"}};
  usage.options = {{"only-new", "begin at the present", "", true}, {"split", "a row at which the table is divided", ""}};
  return tusk::tablets::StreamMain(argc, argv, tusk::tablets::DefineMirror, usage);
}
