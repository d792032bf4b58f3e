#include "tablets/shell/shell.h"

#include <iostream>
#include <map>
#include <set>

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
void PrintRow(const Row& row) {
  const std::string key = EscapeBytes(row.key);
  for (const RowCell& cell : row.cells) {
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
    for (const std::string& table : tables) std::cout << table << '\n';
    return OkStatus();
  }

  Status Create() {
    admin::GcRule versions, either;
    versions.set_max_num_versions(flags_.versions);
    *either.mutable_union_()->add_rules() = versions;
    either.mutable_union_()->add_rules()->mutable_max_age()->set_seconds(flags_.ttl_seconds);
    admin::Table schema;
    for (const std::string& family : flags_.columns) {
      *(*schema.mutable_column_families())[family].mutable_gc_rule() = flags_.ttl_seconds > 0 ? either : versions;
    }
    return client_.CreateTable(flags_.table, schema, flags_.splits);
  }

  Status Describe() {
    TUSK_ASSIGN(const admin::Table schema, client_.GetTable(flags_.table));
    std::map<std::string, std::string> rules;
    for (const auto& [name, family] : schema.column_families()) rules[name] = DescribeRule(family.gc_rule());
    for (const auto& [name, rule] : rules) std::cout << name << "\texpires: " << rule << '\n';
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
    std::cout << DescribePolicy(policy);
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
    if (row) PrintRow(*row);
    return OkStatus();
  }

  Status Read() {
    const std::unique_ptr<Scanner> scanner = client_.Scan(flags_.table, ToScanOptions(flags_));
    uint64_t rows = 0;
    for (Row row;; ++rows) {
      TUSK_ASSIGN(const bool has_row, scanner->Next(&row));
      if (!has_row) break;
      if (flags_.verb != "count") PrintRow(row);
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
