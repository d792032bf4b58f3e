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

void PutCondition(const ColumnCondition& condition, ByteWriter& out) {
  out.Number(condition.column);
  out.Number(static_cast<uint64_t>(condition.kind));
  out.Number(condition.values.size());
  for (const std::string& value : condition.values) out.Text(value);
}

bool TakeConditions(ByteReader& in, ForeignRequest* request) {
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    const uint64_t column = in.Number(), kind = in.Number();
    if (column >= request->columns.size() || kind > static_cast<uint64_t>(ColumnCondition::Kind::kAtLeast)) return false;
    request->conditions.push_back({column, static_cast<ColumnCondition::Kind>(kind)});
    for (uint64_t values = in.Number(); values > 0 && in.ok(); --values)
      request->conditions.back().values.emplace_back(in.Text());
  }
  return true;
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
  out.Number(request.conditions.size());
  for (const ColumnCondition& condition : request.conditions) PutCondition(condition, out);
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
  if (!TakeConditions(in, &request) || !in.AtEnd() || action > static_cast<uint64_t>(ForeignRequest::Action::kCommit))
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
