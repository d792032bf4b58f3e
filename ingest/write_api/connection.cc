#include "ingest/write_api/connection.h"

#include "common/base/units.h"
#include "sqlgateway/storage/rowlog/packed_row.h"

namespace tusk::sql::ingest {
namespace {

constexpr std::chrono::seconds kRightsHold{1};
constexpr size_t kMaxTargets = 1000;  // that a connection remembers

// Returns what the rows need besides INSERT.
catalog::Privileges PrivilegesOfChanges(const Schema& schema, std::string_view entries) {
  catalog::Privileges needed = 0;
  if (schema.row.children.empty() || !schema.row.children.back().is_change_type) return needed;
  while (const auto entry = rowlog::TakeEntry(&entries)) {
    if (entry->change == rowlog::RowChange::kUpsert) needed |= catalog::privilege::kUpdate;
    if (entry->change == rowlog::RowChange::kDelete) needed |= catalog::privilege::kDelete;
  }
  return needed;
}

}  // namespace

struct Connection::ClientSchema {
  std::mutex mutex;
  SchemaPtr schema;

  // True: its columns are news.
  bool Learn(const SchemaPtr& newest) {
    const std::lock_guard lock(mutex);
    const SchemaPtr known = std::exchange(schema, newest);
    return known && known != newest && known->metadata.fields != newest->metadata.fields;
  }
};

bool Connection::TryTakeWithoutBlocking(const api::AppendRowsRequest& request, uint64_t bytes, const Reply& reply) {
  if (!request.write_stream().empty() && request.write_stream() != stream_name_) {
    stream_name_ = request.write_stream();
    stream_ = ParseStreamPath(stream_name_);
  }
  schema_may_be_stale_ |= form_.Note(request);
  return Run(request, bytes, reply, Blocking::kForbidden);
}

void Connection::Take(const api::AppendRowsRequest& request, uint64_t bytes, const Reply& reply) {
  // Rows are refused only by the table as it is now.
  while (!Run(request, bytes, reply, Blocking::kAllowed)) continue;
}

bool Connection::Run(const api::AppendRowsRequest& request, uint64_t bytes, const Reply& reply, Blocking blocking) {
  const auto refuse = [&](const Refusal& refusal, const RowErrors& errors = {}) { return Refuse(refusal, errors, reply), true; };
  if (!stream_.ok()) return refuse(RefusalOf(stream_.status()));
  if (!stream_->id) return refuse(NoSuchStream(stream_name_.substr(stream_name_.rfind('/') + 1)));
  if (bytes > kMaxRequestBytes)
    return refuse({.message = "The request has " + std::to_string(bytes) + " bytes, and " + std::to_string(kMaxRequestBytes) +
                              " are allowed; send fewer rows at a time."});

  if (targets_.size() > kMaxTargets) targets_.clear();
  Target& target = targets_[stream_->table.whole];
  const bool is_fresh = schema_may_be_stale_ || !target.table;
  if (is_fresh || Clock::System().Now() - target.checked > kRightsHold) {
    if (blocking == Blocking::kForbidden) return false;
    if (const auto refusal = LookUp(&target)) return refuse(*refusal);
  }
  const OpenTable::Facts facts = target.table->facts();
  if (facts.schema->needs_engine && blocking == Blocking::kForbidden) return false;

  auto packed = Pack(request, bytes, *target.table, facts.schema);
  auto* const rows = std::get_if<PackedBatch>(&packed);
  if (!is_fresh && (rows == nullptr || !rows->errors.empty() || rows->dead_letters > 0))
    return schema_may_be_stale_ = true, false;
  if (rows == nullptr) return refuse(std::get<Refusal>(packed));
  if (!rows->errors.empty())
    return refuse(
        {.message = "Errors found while processing rows, and none was written; see row_errors, and send the others again."},
        rows->errors);
  const catalog::Privileges unchecked = PrivilegesOfChanges(*facts.schema, rows->entries) & ~target.held;
  if (unchecked != 0 && blocking == Blocking::kForbidden) return false;
  for (const catalog::Privileges one : {catalog::privilege::kUpdate, catalog::privilege::kDelete}) {
    if ((unchecked & one) == 0) continue;
    if (const auto table = tables_.Find(user_, stream_->table, one); !table.ok()) return refuse(RefusalOf(table.status()));
    target.held |= one;
  }
  const uint64_t held_bytes = std::max<uint64_t>(bytes, rows->entries.size());
  if (const auto refusal = tables_.Admit(user_, target.table->folder(), facts, held_bytes)) return refuse(*refusal);
  const auto offset = request.has_offset() ? std::optional(request.offset().value()) : std::nullopt;
  Submit(target, {*stream_->id, offset, std::move(*rows), facts.schema}, held_bytes, reply);
  return true;
}

std::optional<Refusal> Connection::LookUp(Target* target) {
  const std::shared_ptr<OpenTable> before = std::exchange(target->table, nullptr);
  auto table = tables_.Find(user_, stream_->table);
  if (!table.ok()) return RefusalOf(table.status());
  if (schema_may_be_stale_ || *table != before) {
    const auto schema = (*table)->ReadSchema();
    if (!schema.ok()) return RefusalOf(schema.status());
    if (!target->client_schema) (target->client_schema = std::make_shared<ClientSchema>())->schema = *schema;
  }
  target->table = std::move(*table);
  target->held = 0;
  target->checked = Clock::System().Now();
  schema_may_be_stale_ = false;
  return std::nullopt;
}

std::variant<PackedBatch, Refusal> Connection::Pack(const api::AppendRowsRequest& request, uint64_t bytes, const OpenTable& table,
                                                    const SchemaPtr& schema) {
  auto rows = form_.RowsOf(request, schema);
  if (auto* refusal = std::get_if<Refusal>(&rows)) return std::move(*refusal);
  auto packed = PackRows(*std::get<0>(rows), {.now_ms = Clock::System().WallMillis(),
                                              .dead_letters = schema->keeps_dead_letters,
                                              .expected_bytes = bytes + bytes / 8,
                                              .check = tables_.engines().Check(schema, table.files())});
  if (!packed.ok()) return RefusalOf(packed.status());
  return std::move(*packed);
}

void Connection::Submit(const Target& target, Append append, uint64_t bytes, const Reply& reply) {
  auto done = [&tables = tables_, bytes, reply, client_schema = target.client_schema, name = stream_name_,
               has_offset = append.stream != rowlog::kDefaultStream,
               dead_letters = append.rows.dead_letters](const Answer& answer) {
    tables.Release(bytes);
    api::AppendRowsResponse response;
    response.set_write_stream(name);
    if (answer.refusal) {
      *response.mutable_error() = ToMessage(*answer.refusal, name);
    } else {
      response.mutable_append_result()->set_dead_letters(dead_letters);
      if (has_offset) response.mutable_append_result()->mutable_offset()->set_value(answer.number);
      if (client_schema->Learn(answer.schema)) *response.mutable_updated_schema() = ToMessage(*answer.schema);
    }
    reply(std::move(response), answer.refusal);
  };
  target.table->Submit(std::move(append), std::move(done));
}

void Connection::Refuse(const Refusal& refusal, const RowErrors& errors, const Reply& reply) const {
  api::AppendRowsResponse response;
  if (stream_.ok()) response.set_write_stream(stream_name_);
  *response.mutable_error() = ToMessage(refusal, stream_name_);
  for (const auto& [row, problem] : errors) {
    api::RowError& error = *response.add_row_errors();
    error.set_index(static_cast<int64_t>(row));
    error.set_code(api::RowError::FIELDS_ERROR);
    error.set_message(problem);
  }
  reply(std::move(response), refusal);
}

}  // namespace tusk::sql::ingest
