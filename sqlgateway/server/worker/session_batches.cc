// Runs the rows that an InsertBatch has collected, and gives the client the replies that it would have had one by one.
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/server/worker/operations/user_objects.h"
#include "sqlgateway/server/worker/session.h"
#include "sqlgateway/server/worker/typed_statement.h"

namespace tusk::sql::worker {

bool Session::HoldForBatch(const Message& message) {
  if (!inserts_.empty()) {
    if (inserts_.Take(message, state_.statements)) return true;
    const InsertBatch batch = std::exchange(inserts_, {});
    RunBatch(batch, batch.rows());
    for (const Message& held : batch.unfinished()) HandleNow(held);
  }
  // A statement that stands alone is committed before its reply, and is retried if it loses a race.
  return !skipping_ && (state_.transaction == 'T' || implicit_) && inserts_.Take(message, state_.statements);
}

// A statement that fails changes nothing, so halving the rows finds the first one that fails. That one is then run as it was sent.
void Session::RunBatch(const InsertBatch& batch, std::span<const InsertBatch::Row> rows) {
  if (rows.empty() || skipping_) return;
  if (rows.size() == 1) {
    for (const Message& held : rows.front().messages) HandleNow(held);
    return;
  }
  const Status inserted = InsertTogether(batch, rows);
  if (!inserted.ok() && FromStatus(inserted).code == sqlstate::kCancelled) return FailUntilSync(inserted);
  if (!inserted.ok()) {
    RunBatch(batch, rows.first(rows.size() / 2));
    return RunBatch(batch, rows.subspan(rows.size() / 2));
  }
  using namespace std::string_view_literals;
  portals_.erase("");
  for (const InsertBatch::Row& row : rows) {
    if (row.prepared) state_.statements[row.prepared->first] = row.prepared->second;
    for (const Message& held : row.messages) {
      // These are ParseComplete, BindComplete, NoData and CommandComplete.
      const char reply = held.type == 'P' ? '1' : held.type == 'B' ? '2' : held.type == 'D' ? 'n' : 'C';
      channel_.Send(reply, reply == 'C' ? "INSERT 0 1\0"sv : ""sv);
    }
  }
}

Status Session::InsertTogether(const InsertBatch& batch, std::span<const InsertBatch::Row> rows) {
  std::vector<engine::Parameter> arrays;
  for (const InsertBatch::ParameterForm& form : batch.forms())
    arrays.push_back({std::nullopt, form.type, form.binary.value_or(false)});
  TUSK_ASSIGN(const std::vector<StatementPtr> single, Parse(batch.text()));
  TUSK_TRY(use_user_(state_.user));
  Work work = NewWork(batch.text(), {});
  names_.BeginStatement();
  const auto analyzed = AnalyzeWithParameters(work, *single.at(0), &arrays);
  names_.ForgetMarks();
  TUSK_TRY(analyzed.status());
  std::vector<std::string> casts;
  for (size_t i = 0; i < arrays.size(); ++i) {
    // Modifiers and the checks of domains apply when the value is assigned.
    types::Type type = types::BaseOf(analyzed->parameters[i]);
    type.modifier = -1;
    if (arrays[i].binary && type.is_array())
      return Refuse(sqlstate::kNotSupported, "arrays in binary form are inserted one by one");
    const uint32_t element = arrays[i].binary ? type.oid : types::oid::kText;
    casts.push_back(element == type.oid && !type.user && !type.is_array() ? "" : StoredTypeName(type));
    arrays[i] = {BinaryArrayOf(rows, i, element), types::ClientOid(types::ArrayOf({element})), true};
  }
  TUSK_ASSIGN(const std::vector<StatementPtr> together, Parse(dialect::InsertOfArrays(batch.insert(), casts)));
  batched_text_ = &batch.text();
  Status inserted = Execute(together.at(0), arrays, false).status();
  batched_text_ = nullptr;
  return inserted;
}

}  // namespace tusk::sql::worker
