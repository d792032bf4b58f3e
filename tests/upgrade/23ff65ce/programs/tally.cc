// A stream that adds to sums in a sorted table, where a repeated record would show, and writes CSV files. It is written against the
// headers of the release 23ff65ce and made the state in that release's stored clusters, so it must not be changed to follow the API.
//
// `tally create` creates the table. Without that word, the program follows the lines in the folder /votes.
#include <iostream>

#include "common/base/try.h"
#include "tablets/client/client.h"
#include "tablets/streams/table_streams.h"

using namespace tusk::stream;
using namespace tusk::tablets;

tusk::Status CreateTally() {
  TUSK_ASSIGN(const ClientOptions options, ClientOptions::FromEnvironment());
  TUSK_ASSIGN(const Client client, Client::Connect(options));
  admin::Table schema;
  auto& sum = *(*schema.mutable_column_families())["sums"].mutable_value_type()->mutable_aggregate_type();
  sum.mutable_sum();
  sum.mutable_input_type()->mutable_int64_type();
  schema.mutable_change_stream_config()->mutable_retention_period()->set_seconds(86'400);
  return client.CreateTable("tally", schema);
}

void Tally(Environment& env) {
  const auto votes = env.From(LinesOf(env, "/votes", {.follow = true}));
  const auto add_one = [](std::string_view vote) { return RowMutation{std::string(vote), {AddToCell("sums", "votes", 1)}}; };
  const auto with_length = [](std::string_view vote) { return std::pair(std::string(vote), vote.size()); };
  votes.Map(add_one).To(SortedTable(env, "tally"));
  votes.Map(with_length).To(TextFiles("/ballots"), AsCsv{"vote", "letters"});
}

int main(int argc, char** argv) {
  if (argc != 2 || std::string_view(argv[1]) != "create") return StreamMain(argc, argv, Tally);
  const tusk::Status created = CreateTally();
  if (!created.ok()) std::cerr << created << '\n';
  return created.ok() ? 0 : 1;
}
