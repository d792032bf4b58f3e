#include "tablets/model/table.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"

namespace tusk::tablets {
namespace {

using Modification = admin::ModifyColumnFamiliesRequest::Modification;

// The limit of google.protobuf.Duration, 10,000 years. Its microseconds fit 64 bits.
constexpr int64_t kMaxAgeSeconds = 315'576'000'000;

int64_t AgeMicros(const admin::GcRule& rule) { return rule.max_age().seconds() * 1'000'000 + rule.max_age().nanos() / 1000; }

bool Expires(const admin::GcRule& rule, uint64_t newer_versions, int64_t timestamp, int64_t now_us) {
  const auto expires = [&](const admin::GcRule& part) { return Expires(part, newer_versions, timestamp, now_us); };
  switch (rule.rule_case()) {
    case admin::GcRule::kMaxNumVersions: return newer_versions >= static_cast<uint64_t>(rule.max_num_versions());
    case admin::GcRule::kMaxAge: return timestamp < now_us - AgeMicros(rule);
    case admin::GcRule::kIntersection:
      return !rule.intersection().rules().empty() && std::ranges::all_of(rule.intersection().rules(), expires);
    case admin::GcRule::kUnion: return std::ranges::any_of(rule.union_().rules(), expires);
    case admin::GcRule::RULE_NOT_SET: break;
  }
  return false;
}

Status CheckGcRule(const admin::GcRule& rule) {
  if (rule.has_max_num_versions() && rule.max_num_versions() < 1) {
    return InvalidArgument("max_num_versions is " + std::to_string(rule.max_num_versions()) + "; keep at least one version");
  }
  if (rule.has_max_age() &&
      (rule.max_age().seconds() < 0 || rule.max_age().seconds() > kMaxAgeSeconds || AgeMicros(rule) < 1000)) {
    return InvalidArgument("max_age must be between one millisecond and 10,000 years");
  }
  for (const admin::GcRule& part : (rule.has_union_() ? rule.union_() : rule.intersection()).rules()) TUSK_TRY(CheckGcRule(part));
  return OkStatus();
}

Aggregate AggregateOf(const admin::ColumnFamily& family) {
  const admin::Type::Aggregate& type = family.value_type().aggregate_type();
  return type.has_sum()   ? Aggregate::kSum
         : type.has_min() ? Aggregate::kMin
         : type.has_max() ? Aggregate::kMax
                          : Aggregate::kNone;
}

Status CheckFamily(const admin::ColumnFamily& family) {
  if (family.gc_rule().ByteSizeLong() > kMaxGcRuleBytes) {
    return InvalidArgument("the garbage collection rule has more than 500 bytes; use fewer parts");
  }
  const admin::Type& input = family.value_type().aggregate_type().input_type();
  const bool is_int64 = input.has_int64_type() && !input.int64_type().encoding().has_ordered_code_bytes();
  if (family.value_type().ByteSizeLong() > 0 && (AggregateOf(family) == Aggregate::kNone || !is_int64)) {
    return {Code::kUnimplemented, "this value_type is not supported; use none, or the sum, min or max of big-endian int64"};
  }
  return CheckGcRule(family.gc_rule());
}

// In the key of a cell, the name must have no zero byte and not begin with 0xFF. Protobuf's strings must be UTF-8.
Status CheckFamilyName(std::string_view name) {
  const auto is_refused = [](char c) {
    return static_cast<uint8_t>(c) < ' ' || c == '\x7f' || c == ':' || c == '/' || c == '\\';
  };
  if (!name.empty() && name.size() <= kMaxFamilyNameBytes && IsUtf8(name) && std::ranges::none_of(name, is_refused))
    return OkStatus();
  return InvalidArgument(QuoteKey(name) +
                         " cannot be the name of a column family; use 1 to 127 bytes of UTF-8 without control characters, "
                         "colons, slashes and backslashes");
}

Status AddFamily(const std::string& name, const admin::ColumnFamily& definition, wire::TableRecord* table) {
  TUSK_TRY(CheckFamilyName(name));
  if (table->families().contains(name)) return AlreadyExists("table " + table->name() + " already has the column family " + name);
  if (table->families().size() >= kMaxFamilies) return InvalidArgument("a table has at most 100 column families");
  TUSK_TRY(CheckFamily(definition).WithContext("column family " + name));
  wire::FamilyRecord& family = (*table->mutable_families())[name];
  family.set_generation(table->next_generation());
  *family.mutable_definition() = definition;
  if (AggregateOf(definition) != Aggregate::kNone) {
    admin::Type::Aggregate& type = *family.mutable_definition()->mutable_value_type()->mutable_aggregate_type();
    *type.mutable_state_type() = type.input_type();
  }
  table->set_next_generation(table->next_generation() + 1);
  return OkStatus();
}

Status UpdateFamily(const Modification& modification, admin::ColumnFamily* family) {
  for (const std::string& path : modification.update_mask().paths()) {
    if (path != "gc_rule") return InvalidArgument("update_mask names " + QuoteKey(path) + ", but only gc_rule can change");
  }
  const admin::ColumnFamily& update = modification.update();
  TUSK_TRY(CheckFamily(update));
  if (update.has_value_type() && AggregateOf(update) != AggregateOf(*family)) {
    return InvalidArgument("the value_type of a column family cannot change; create another family");
  }
  *family->mutable_gc_rule() = update.gc_rule();
  return OkStatus();
}

Status FamilyNotFound(std::string_view table, std::string_view family) {
  return NotFound("Requested column family not found: table " + std::string(table) + " has no family " + QuoteKey(family) +
                  "; create it first");
}

}  // namespace

bool Family::IsGarbage(uint64_t newer_versions, int64_t timestamp, int64_t now_us) const {
  return Expires(gc_rule, newer_versions, timestamp, now_us);
}

Table::Table(std::string id, wire::TableRecord record) : id_(std::move(id)), record_(std::move(record)) {
  for (const auto& [name, family] : record_.families()) {
    families_[name] = {name, family.generation(), family.definition().gc_rule(), AggregateOf(family.definition())};
  }
}

admin::ColumnFamily::Compression Table::compression() const {
  auto densest = admin::ColumnFamily::LZ4;
  for (const auto& [name, family] : record_.families()) densest = std::max(densest, family.definition().compression());
  return densest;
}

Status Table::CheckEnabled() const {
  if (!record_.is_disabled()) return OkStatus();
  return FailedPrecondition("table " + name() + " is disabled; enable it with enableTable of an HBase client");
}

Result<const Family*> Table::GetFamily(std::string_view name) const {
  const auto family = families_.find(name);
  if (family == families_.end()) return FamilyNotFound(record_.name(), name);
  return &family->second;
}

const Family* Table::FindFamily(std::string_view name, uint32_t generation) const {
  const auto family = families_.find(name);
  return family != families_.end() && family->second.generation == generation ? &family->second : nullptr;
}

bool Table::WasDropped(std::string_view name, uint32_t generation) const {
  return generation < record_.next_generation() && FindFamily(name, generation) == nullptr;
}

Status CheckDeletable(const wire::TableRecord& table) {
  if (!table.has_deletion_protection()) return OkStatus();
  return FailedPrecondition("table " + table.name() + " and its column families are protected against deletion; " +
                            "turn deletion_protection off with UpdateTable first");
}

Result<wire::TableRecord> NewTableRecord(const std::string& name, const admin::Table& definition) {
  const std::pair<bool, const char*> unsupported[] = {{definition.has_automated_backup_policy(), "automated_backup_policy"},
                                                      {definition.has_tiered_storage_config(), "tiered_storage_config"},
                                                      {definition.has_row_key_schema(), "row_key_schema"}};
  for (const auto& [is_set, option] : unsupported) {
    if (is_set) return Status(Code::kUnimplemented, std::string(option) + " is not supported; create the table without it");
  }
  if (!admin::Table::TimestampGranularity_IsValid(definition.granularity())) {
    return InvalidArgument("the granularity of timestamps must be MILLIS or MICROS");
  }
  wire::TableRecord table;
  table.set_name(name);
  table.set_has_deletion_protection(definition.deletion_protection());
  table.set_has_microseconds(definition.granularity() == admin::Table::MICROS);
  for (const auto& [family, settings] : definition.column_families()) TUSK_TRY(AddFamily(family, settings, &table));
  return table;
}

Result<wire::TableRecord> ModifyFamilies(wire::TableRecord record, const Repeated<Modification>& modifications) {
  if (modifications.empty()) return InvalidArgument("the request has no modification; give at least one");
  for (const Modification& modification : modifications) {
    const std::string& name = modification.id();
    if (modification.has_create()) {
      TUSK_TRY(AddFamily(name, modification.create(), &record));
    } else if (!modification.has_update() && !modification.drop()) {
      return InvalidArgument("the modification of column family " + QuoteKey(name) + " must be a create, update or drop");
    } else if (!record.families().contains(name)) {
      return FamilyNotFound(record.name(), name);
    } else if (modification.drop()) {
      TUSK_TRY(CheckDeletable(record));
      record.mutable_families()->erase(name);
    } else {
      admin::ColumnFamily* const family = record.mutable_families()->at(name).mutable_definition();
      TUSK_TRY(UpdateFamily(modification, family).WithContext("column family " + name));
    }
  }
  return record;
}

}  // namespace tusk::tablets
