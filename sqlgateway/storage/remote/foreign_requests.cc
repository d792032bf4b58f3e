#include "sqlgateway/storage/remote/foreign_requests.h"

#include <algorithm>

#include "common/base/byte_codec.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::remote {
namespace {

template <class Pair>
void PutPairs(const std::vector<Pair>& pairs, ByteWriter& out) {
  out.Number(pairs.size());
  for (const auto& [first, second] : pairs) out.Text(first), out.Text(second);
}

template <class Pair>
void TakePairs(ByteReader& in, std::vector<Pair>* pairs) {
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    auto& [first, second] = pairs->emplace_back();
    first = in.Text();
    second = in.Text();
  }
}

}  // namespace

std::string EncodeForeignRequest(const ForeignRequest& request) {
  ByteWriter out;
  out.Number(static_cast<uint64_t>(request.action));
  out.Number(request.login.is_superuser ? 1 : 0);
  for (const std::string* text : {&request.login.wrapper, &request.login.user, &request.table.schema, &request.table.name})
    out.Text(*text);
  for (const OptionList* list : {&request.login.server_options, &request.login.mapping_options, &request.columns})
    PutPairs(*list, out);
  PutPairs(request.tables, out);
  return out.Take();
}

Result<ForeignRequest> DecodeForeignRequest(std::string_view bytes) {
  ByteReader in(bytes);
  const uint64_t action = in.Number();
  ForeignRequest request{.action = static_cast<ForeignRequest::Action>(action)};
  request.login.is_superuser = in.Number() == 1;
  for (std::string* text : {&request.login.wrapper, &request.login.user, &request.table.schema, &request.table.name})
    *text = in.Text();
  for (OptionList* list : {&request.login.server_options, &request.login.mapping_options, &request.columns}) TakePairs(in, list);
  TakePairs(in, &request.tables);
  if (!in.AtEnd() || action > static_cast<uint64_t>(ForeignRequest::Action::kCommit))
    return Corruption("a request of the SQL worker cannot be read");
  return request;
}

bool IsTuningOption(std::string_view name) {
  constexpr std::string_view kTuning[] = {"async_capable",   "batch_size",         "extensions",  "fdw_startup_cost",
                                          "fdw_tuple_cost",  "fetch_size",         "truncatable", "keep_connections",
                                          "parallel_commit", "use_remote_estimate"};
  return std::ranges::count(kTuning, name) > 0;
}

std::string NoEffectNotice(const std::string& option) { return "the option \"" + option + "\" has no effect"; }

Status UnknownCommitOutcome(const Status& cause) {
  return ToStatus({"08007", "the other database has not answered whether the rows are committed", cause.message(),
                   "Look whether they are there before you run the statement again."});
}

}  // namespace tusk::sql::remote
