// The binary logs that real servers wrote from recorded.sql, a catalog of their tables, and a sink that writes down what it gets.
//
// Thread: one.
#pragma once

#include <glog/logging.h>

#include <fstream>
#include <iterator>

#include "ingest/databases/binlog/log_reader.h"

namespace tusk::databases::binlog {

// Returns the events of a file, without its first four bytes.
inline std::string RecordedLog(Flavor flavor) {
  std::ifstream file(std::string(TUSK_RECORDED_BINLOGS) + (flavor == Flavor::kMariaDb ? "/mariadb.binlog" : "/mysql.binlog"));
  return std::string(std::istreambuf_iterator<char>(file), {}).substr(4);
}

inline std::vector<std::string> SplitEvents(std::string_view log) {
  std::vector<std::string> events;
  while (log.size() >= kEventHeaderBytes) {
    events.emplace_back(log.substr(0, std::max(EventSize(log), kEventHeaderBytes)));
    log.remove_prefix(events.back().size());
  }
  return events;
}

class RecordedCatalog final : public Catalog {
 public:
  explicit RecordedCatalog(Flavor flavor) : flavor_(flavor) {
    Add("numbers", {{"y", "smallint", "year"},
                    {"tiny", "smallint", "tinyint"},
                    {"medium", "integer", "mediumint"},
                    {"big", "numeric(20,0)", "bigint unsigned"},
                    {"bits", "numeric(20,0)", "bit"},
                    {"f", "real", "float"},
                    {"d", "double precision", "double"},
                    {"price", "numeric(10,2)", "decimal(10,2)"},
                    {"wide", "text", "decimal(65,30)"},
                    {"fraction", "numeric(9,9)", "decimal(9,9)"}});
    Add("times", {{"day", "date", "date"},
                  {"t0", "interval", "time"},
                  {"t2", "interval", "time"},
                  {"t6", "interval", "time"},
                  {"moment", "timestamp without time zone", "datetime"},
                  {"instant", "timestamp with time zone", "timestamp"}});
    Add("strings", {{"shape", "text", "geometry"},
                    {"fixed", "bytea", "blob"},
                    {"wide", "text", "text"},
                    {"western", "text", "text"},
                    {"size", "text", "enum"},
                    {"tags", "text", "set"},
                    {"bytes", "bytea", "blob"},
                    {"doc", "json", "json"}});
    Add("parent", {{"v", "text", "text"}});
    Add("child", {{"parent", "integer", "int"}});
  }

  Result<Schema> ReadSchema() override {
    Schema schema{.position = GtidSet(flavor_), .database = database};
    for (const auto& table : tables) schema.tables[table.first] = "";
    const capture::TableName parent{database, "parent"};
    schema.cascades.emplace(parent, Schema::Cascade{{database, "child"},
                                                    {.parent = parent, .columns = {"id"}, .on_delete = true, .on_update = true}});
    return schema;
  }
  Result<TableDescription> Describe(const capture::TableName& table) override { return tables.at(table.name); }
  Result<std::string> CharacterSetOf(uint32_t collation) override { return std::string(collation == 8 ? "latin1" : "utf8mb4"); }
  Result<std::string> Evaluate(const std::string& expression) override {
    const std::string byte = ByteaBytes("\\x" + expression.substr(expression.find("X'") + 2, 2));
    return byte == "\x80" ? "€" : byte == "\xf6" ? "ö" : byte == "\xdf" ? "ß" : byte;
  }

  std::string database = "shop";
  std::map<std::string, TableDescription> tables;

 private:
  void Add(const std::string& name, std::vector<Column> columns) {
    columns.insert(columns.begin(), {"id", "integer", "int"});
    tables[name] = {.columns = std::move(columns), .key = {"id"}};
  }

  Flavor flavor_;
};

// It also checks the order of the calls and the width of the rows.
class WritingSink final : public capture::ChangeSink {
 public:
  struct Transaction {
    std::string changes, position;
    int64_t commit_time_us = 0;
  };

  void Begin(int64_t commit_time_us) override {
    CHECK(!std::exchange(is_open_, true));
    current_.commit_time_us = commit_time_us;
  }
  void Commit(std::string position) override {
    is_open_ = false;
    current_.position = std::move(position);
    committed.push_back(std::exchange(current_, {}));
  }
  Status Insert(const capture::SourceTable& table, capture::Row row) override {
    return Write("insert", table.name, Text(table, row));
  }
  Status Update(const capture::SourceTable& table, capture::Row old_row, capture::Row row) override {
    return Write("update", table.name, Text(table, old_row) + " to" + Text(table, row));
  }
  Status Delete(const capture::SourceTable& table, capture::Row old_row) override {
    return Write("delete", table.name, Text(table, old_row));
  }
  Status Truncate(const capture::TableName& table) override { return Write("truncate", table, ""); }
  void CopyAgain(const capture::TableName& table) override { CHECK(Write("copy", table, "").ok()); }
  void Fail(const capture::TableName& table, std::string reason) override { CHECK(Write("fail", table, ": " + reason).ok()); }
  Status Upsert(const capture::SourceTable&, capture::Row) override { return Internal("a log knows whether a row exists"); }
  Status DeleteIfExists(const capture::SourceTable&, capture::Row) override {
    return Internal("a log knows whether a row exists");
  }
  Status Define(const capture::SourceTable&) override { return Internal("tables are defined by their copies"); }

  std::vector<Transaction> committed;

 private:
  static std::string Text(const capture::SourceTable& table, capture::Row row) {
    CHECK_EQ(row.size(), table.columns.size());
    std::string text;
    for (const capture::Value& value : row)
      text.append(text.empty() ? " " : "|").append(value.kind == capture::Value::Kind::kNull ? "NULL" : value.text);
    return text;
  }
  Status Write(const std::string& verb, const capture::TableName& table, const std::string& rest) {
    CHECK(is_open_);
    current_.changes += (current_.changes.empty() ? "" : "; ") + verb + " " + table.name + rest;
    return OkStatus();
  }

  bool is_open_ = false;
  Transaction current_;
};

}  // namespace tusk::databases::binlog
