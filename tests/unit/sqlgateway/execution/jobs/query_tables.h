// Tables of Parquet files in any file system, and what one engine answers about them: the measure for queries that run as jobs.
//
// Thread: one.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "dfs/client/file_system.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::jobs {

using Lines = std::vector<std::string>;

class QueryTables {
 public:
  explicit QueryTables(std::shared_ptr<dfs::FileSystem> files) : fs_(std::move(files)) {
    auto opened = engine::Engine::Open({});
    if (!opened.ok()) ADD_FAILURE() << FromStatus(opened.status()).message;
    engine_ = std::move(opened.value());
    engine_->UseFiles(fs_);
    engine_->UseTables(find());
  }

  engine::Engine& engine() { return *engine_; }
  engine::FindTable find() {
    return [this](const std::string&, const std::string& name) -> engine::Found {
      const auto found = tables_.find(name);
      return found == tables_.end() ? engine::Found() : engine::Found(found->second);
    };
  }

  // A table of the files that these queries make.
  void Make(const std::string& name, const Lines& queries) {
    for (size_t i = 0; i < queries.size(); ++i) {
      const std::string path = "/" + name + "/" + std::to_string(i) + ".parquet";
      const Status copied = engine_->Execute("COPY (" + queries[i] + ") TO 'dfs://" + path + "' (FORMAT parquet)");
      ASSERT_TRUE(copied.ok()) << FromStatus(copied).message;
    }
    Register(name);
  }
  // With the columns of its first file. One called columns.parquet is there for nothing else.
  void Register(const std::string& name) {
    auto snapshot = std::make_shared<tables::Snapshot>();
    const auto files = fs_->List("/" + name);
    ASSERT_TRUE(files.ok()) << files.status();
    for (const auto& file : *files) {
      tables::DataFile data;
      data.path = file.path.substr(file.path.rfind('/') + 1);
      data.size = file.length;
      auto counted = engine_->Run("SELECT count(*) FROM read_parquet('dfs://" + file.path + "')");
      auto& rows = counted.value();
      ASSERT_EQ(rows->Next().value(), 1u);
      data.stats = "{\"numRecords\":" + *rows->Text(0, 0) + "}";
      if (data.path != "columns.parquet") snapshot->files.push_back(std::move(data));
    }
    auto described = engine_->Describe("SELECT * FROM read_parquet('dfs://" + files->front().path + "')");
    const auto* description = described.ok() ? &*described : nullptr;
    ASSERT_NE(description, nullptr) << FromStatus(described.status()).message;
    for (const engine::Column& column : description->columns) {
      auto facts = engine_->Facts(column.engine_type);
      snapshot->metadata.fields.push_back({.name = column.name, .type = facts.value().delta});
    }
    tables_[name] = {snapshot, "/" + name, false};
  }

  static Lines TextOf(engine::Rows& rows, bool in_order) {
    Lines lines;
    std::string types;
    for (const engine::Column& column : rows.columns()) types += column.name + " " + column.engine_type + ", ";
    while (true) {
      auto next = rows.Next();
      if (!next.ok()) return {"error: " + FromStatus(next.status()).message};
      const size_t count = next.value();
      if (count == 0) break;
      for (size_t row = 0; row < count; ++row) {
        std::string line;
        for (size_t column = 0; column < rows.columns().size(); ++column) line += rows.Text(row, column).value_or("NULL") + "|";
        lines.push_back(std::move(line));
      }
    }
    if (!in_order) std::sort(lines.begin(), lines.end());
    lines.insert(lines.begin(), types);
    return lines;
  }
  Lines Plain(const std::string& sql, bool in_order, const std::vector<engine::Parameter>& parameters = {}) {
    auto rows = engine_->Run(sql, parameters);
    if (!rows.ok()) return {"error: " + FromStatus(rows.status()).message};
    return TextOf(*rows.value(), in_order);
  }

 private:
  const std::shared_ptr<dfs::FileSystem> fs_;
  std::map<std::string, engine::TableData> tables_;
  std::unique_ptr<engine::Engine> engine_;
};

}  // namespace tusk::sql::jobs
