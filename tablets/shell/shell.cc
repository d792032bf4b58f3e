#include "tablets/shell/shell.h"

#include <unistd.h>

#include <iostream>
#include <map>
#include <set>

#include "common/base/byte_codec.h"
#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "tablets/client/client.h"
#include "tablets/shell/grants.h"

namespace tusk::tablets {
namespace {

struct ColumnName {
  explicit ColumnName(const std::string& text) : family(text.substr(0, text.find(':'))) {
    if (family.size() < text.size()) qualifier = text.substr(family.size() + 1);
  }

  std::string family;
  // Nothing: the whole family.
  std::optional<std::string> qualifier;
};

std::string DescribeRule(const admin::GcRule& rule) {
  if (rule.has_max_num_versions()) return "versions > " + std::to_string(rule.max_num_versions());
  if (rule.has_max_age()) {
    const int32_t nanos = rule.max_age().nanos();
    return "age > " + std::to_string(rule.max_age().seconds()) + " s" +
           (nanos == 0 ? "" : " " + std::to_string(nanos / 1000) + " us");
  }
  std::string text;
  for (const admin::GcRule& part : (rule.has_union_() ? rule.union_() : rule.intersection()).rules()) {
    text += (text.empty() ? "" : rule.has_union_() ? " or " : " and ") + DescribeRule(part);
  }
  return text.empty() ? "never" : "(" + text + ")";
}

// Replaces the limits that the flags have, and keeps the others.
Result<admin::GcRule> AlteredRule(const admin::GcRule& rule, const ShellFlags& flags) {
  std::vector<admin::GcRule> parts(rule.union_().rules().begin(), rule.union_().rules().end());
  if (!rule.has_union_() && rule.rule_case() != admin::GcRule::RULE_NOT_SET) parts.push_back(rule);
  admin::GcRule either;
  admin::GcRule::Rules& limits = *either.mutable_union_();
  if (flags.has_versions) limits.add_rules()->set_max_num_versions(flags.versions);
  for (const admin::GcRule& part : parts) {
    if (flags.has_versions && flags.has_ttl) break;
    if (!part.has_max_num_versions() && !part.has_max_age())
      return InvalidArgument("cannot change a part of the rule " + DescribeRule(rule) +
                             "; replace it with both --versions and --ttl");
    if (!(part.has_max_age() ? flags.has_ttl : flags.has_versions)) *limits.add_rules() = part;
  }
  if (flags.ttl_seconds > 0) limits.add_rules()->mutable_max_age()->set_seconds(flags.ttl_seconds);
  return limits.rules().empty() ? admin::GcRule() : limits.rules_size() == 1 ? limits.rules(0) : either;
}

Result<admin::GcRule> RuleOfNewFamily(ShellFlags flags) {
  flags.has_versions = true;
  return AlteredRule({}, flags);
}

ScanOptions ToScanOptions(const ShellFlags& flags) {
  std::vector<bt::RowFilter> chain = {NewestVersions(flags.versions)}, wanted;
  const std::set<std::string> columns(flags.columns.begin(), flags.columns.end());
  for (const std::string& text : columns) {
    const ColumnName column(text);
    if (column.qualifier && columns.contains(column.family)) continue;
    wanted.push_back(column.qualifier ? ColumnFilter(column.family, *column.qualifier) : FamilyFilter(column.family));
  }
  if (!wanted.empty()) chain.push_back(Interleave(std::move(wanted)));
  if (flags.verb == "count") {
    chain.emplace_back().set_cells_per_row_limit_filter(1);
    chain.emplace_back().set_strip_value_transformer(true);
  }
  return {.ranges = {KeyRange::Prefix(flags.prefix).Intersect({flags.start, flags.stop})},
          .filter = Chain(std::move(chain)),
          .max_rows = flags.limit,
          .reversed = flags.reversed};
}

// Prints one line for each cell: row, column, timestamp and value, with tabs between.
void PrintRow(const Row& row, bool wants_json) {
  const std::string key = EscapeBytes(row.key);
  for (const RowCell& cell : row.cells) {
    if (wants_json) {
      std::cout << JsonObject("row", key, "family", EscapeBytes(cell.family), "qualifier", EscapeBytes(cell.qualifier),
                              "timestamp_us", cell.timestamp_us, "value", EscapeBytes(cell.value))
                << '\n';
      continue;
    }
    std::cout << key << '\t' << EscapeBytes(cell.family) << ':' << EscapeBytes(cell.qualifier) << '\t' << cell.timestamp_us
              << '\t' << EscapeBytes(cell.value) << '\n';
  }
}

class TabletShell {
 public:
  TabletShell(const ShellFlags& flags, Client client) : flags_(flags), client_(std::move(client)) {}

  Status Run() {
    const std::string& verb = flags_.verb;
    if (verb == "list") return List();
    if (verb == "create") return Create();
    if (verb == "alter") return Alter();
    if (verb == "exists") return PrintExists();
    if (verb == "compact" || verb == "major_compact") return Compact();
    if (verb == "delete") return DeleteVersion();
    if (verb == "get_counter") return PrintCounter();
    if (verb == "describe") return Describe();
    if (verb == "drop") return client_.DeleteTable(flags_.table);
    if (verb == "undrop") return client_.UndeleteTable(flags_.table);
    if (verb == "purge") return client_.PurgeTable(flags_.table);
    if (verb == "truncate") return client_.Truncate(flags_.table);
    if (verb == "grant" || verb == "revoke") return ChangePolicy();
    if (verb == "user_permission") return PrintPolicy();
    if (verb == "incr") return Increment();
    if (verb == "get") return Get();
    return verb == "put" || verb == "deleteall" ? Mutate() : Read();
  }

 private:
  Status List() {
    TUSK_ASSIGN(const std::vector<std::string> tables, client_.ListTables());
    JsonLines json(flags_.json ? &std::cout : nullptr);
    for (const std::string& table : tables) {
      if (json) {
        json.Next().Object("name", table);
      } else {
        std::cout << table << '\n';
      }
    }
    return OkStatus();
  }

  Status Create() {
    TUSK_ASSIGN(const admin::GcRule rule, RuleOfNewFamily(flags_));
    admin::Table schema;
    for (const std::string& family : flags_.columns) *(*schema.mutable_column_families())[family].mutable_gc_rule() = rule;
    return client_.CreateTable(flags_.table, schema, flags_.splits);
  }

  Status Alter() {
    TUSK_ASSIGN(const admin::Table schema, client_.GetTable(flags_.table));
    std::vector<admin::ModifyColumnFamiliesRequest::Modification> changes;
    for (const std::string& name : flags_.columns) {
      auto& change = changes.emplace_back();
      change.set_id(name);
      const auto family = schema.column_families().find(name);
      if (flags_.deletes_families) {
        change.set_drop(true);
      } else if (family == schema.column_families().end()) {
        TUSK_ASSIGN(*change.mutable_create()->mutable_gc_rule(), RuleOfNewFamily(flags_));
      } else {
        TUSK_ASSIGN(*change.mutable_update()->mutable_gc_rule(), AlteredRule(family->second.gc_rule(), flags_));
      }
    }
    return client_.ModifyFamilies(flags_.table, changes);
  }

  Status PrintExists() {
    const Status found = client_.GetTable(flags_.table).status();
    if (found.code() != Code::kNotFound) TUSK_TRY(found);
    std::cout << (found.ok() ? "true\n" : "false\n");
    return OkStatus();
  }

  Status Compact() {
    TUSK_ASSIGN(const std::vector<Client::TabletRange> tablets, client_.ListTablets(flags_.table));
    for (size_t i = 0; i < tablets.size(); ++i) {
      if (::isatty(STDERR_FILENO) != 0) std::cerr << "compacting tablet " << i + 1 << " of " << tablets.size() << '\n';
      TUSK_TRY(client_.Compact(flags_.table, tablets[i].range, flags_.verb == "major_compact"));
    }
    return OkStatus();
  }

  Status DeleteVersion() {
    int64_t timestamp_us = flags_.timestamp_us;
    if (timestamp_us < 0) {
      TUSK_ASSIGN(const std::optional<Row> row, client_.Get(flags_.table, flags_.row, ToScanOptions(flags_).filter));
      if (!row) return OkStatus();
      timestamp_us = row->cells.at(0).timestamp_us;
    }
    TUSK_ASSIGN(const admin::Table schema, client_.GetTable(flags_.table));
    const int64_t step_us = schema.granularity() == admin::Table::MICROS ? 1 : 1000;
    const ColumnName column(flags_.columns.at(0));
    bt::Mutation deletion = DeleteColumn(column.family, column.qualifier.value_or(""));
    bt::TimestampRange& range = *deletion.mutable_delete_from_column()->mutable_time_range();
    range.set_start_timestamp_micros(timestamp_us);
    if (timestamp_us <= INT64_MAX - step_us) range.set_end_timestamp_micros(timestamp_us + step_us);
    return client_.Mutate(flags_.table, flags_.row, {deletion});
  }

  Status PrintCounter() {
    TUSK_ASSIGN(const std::optional<Row> row, client_.Get(flags_.table, flags_.row, ToScanOptions(flags_).filter));
    const std::string bytes = row ? row->cells.at(0).value : std::string(sizeof(int64_t), '\0');
    if (bytes.size() != sizeof(int64_t))
      return InvalidArgument("the value has " + std::to_string(bytes.size()) + " bytes, and a counter has 8; read it with get");
    std::cout << static_cast<int64_t>(BigEndian(bytes)) << '\n';
    return OkStatus();
  }

  Status Describe() {
    TUSK_ASSIGN(const admin::Table schema, client_.GetTable(flags_.table));
    std::map<std::string, std::string> rules;
    for (const auto& [name, family] : schema.column_families()) rules[name] = DescribeRule(family.gc_rule());
    JsonLines json(flags_.json ? &std::cout : nullptr);
    for (const auto& [name, rule] : rules) {
      if (json) {
        json.Next().Object("family", name, "expires", rule);
      } else {
        std::cout << name << "\texpires: " << rule << '\n';
      }
    }
    return OkStatus();
  }

  // The policy's etag keeps this from undoing what somebody else changes meanwhile.
  Status ChangePolicy() {
    constexpr int kMaxAttempts = 20;
    for (int attempt = 1;; ++attempt) {
      TUSK_ASSIGN(iam::Policy policy, client_.GetIamPolicy(flags_.table));
      TUSK_TRY(flags_.verb == "grant" ? Grant(flags_.user, flags_.permission, &policy) : Revoke(flags_.user, &policy));
      const Status changed = client_.SetIamPolicy(flags_.table, policy);
      if (changed.code() != Code::kAborted || attempt == kMaxAttempts) return changed;
    }
  }

  Status PrintPolicy() {
    TUSK_ASSIGN(const iam::Policy policy, client_.GetIamPolicy(flags_.table));
    JsonLines json(flags_.json ? &std::cout : nullptr);
    for (const auto& [user, permission] : ListPermissions(policy)) {
      if (json) {
        json.Next().Object("user", user, "permission", permission);
      } else {
        std::cout << user << '\t' << permission << '\n';
      }
    }
    return OkStatus();
  }

  Status Mutate() {
    Mutations mutations;
    if (flags_.columns.empty()) mutations.push_back(DeleteRow());
    for (const std::string& text : flags_.columns) {
      const ColumnName column(text);
      if (!column.qualifier) {
        mutations.push_back(DeleteFamily(column.family));
      } else if (flags_.verb == "deleteall") {
        mutations.push_back(DeleteColumn(column.family, *column.qualifier));
      } else {
        mutations.push_back(SetCell(column.family, *column.qualifier, flags_.value, flags_.timestamp_us));
      }
    }
    return client_.Mutate(flags_.table, flags_.row, mutations);
  }

  Status Increment() {
    const ColumnName column(flags_.columns.at(0));
    TUSK_ASSIGN(const int64_t sum,
                client_.Increment(flags_.table, flags_.row, column.family, column.qualifier.value_or(""), flags_.amount));
    std::cout << sum << '\n';
    return OkStatus();
  }

  Status Get() {
    TUSK_ASSIGN(const std::optional<Row> row, client_.Get(flags_.table, flags_.row, ToScanOptions(flags_).filter));
    if (row) PrintRow(*row, flags_.json);
    return OkStatus();
  }

  Status Read() {
    const std::unique_ptr<Scanner> scanner = client_.Scan(flags_.table, ToScanOptions(flags_));
    uint64_t rows = 0;
    for (Row row;; ++rows) {
      TUSK_ASSIGN(const bool has_row, scanner->Next(&row));
      if (!has_row) break;
      if (flags_.verb != "count") PrintRow(row, flags_.json);
    }
    if (flags_.verb == "count") std::cout << rows << '\n';
    return OkStatus();
  }

  const ShellFlags& flags_;
  const Client client_;
};

Status RunShellVerb(const ShellFlags& flags, const config::Config& config) {
  TUSK_ASSIGN(const ClientOptions options, ClientOptions::FromConfig(config));
  TUSK_ASSIGN(Client client, Client::Connect(options));
  TUSK_TRY(TabletShell(flags, std::move(client)).Run());
  return std::cout.flush() ? OkStatus() : IoError("cannot write to the standard output");
}

}  // namespace

int RunTabletShell(const ShellFlags& flags, const config::Config& config) {
  const Status done = RunShellVerb(flags, config);
  return done.ok() ? cli::kExitOk : cli::Fail("tusk tablets " + flags.verb, done);
}

}  // namespace tusk::tablets
