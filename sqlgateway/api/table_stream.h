// Tables of the SQL gateway as sources of streams. For sinks, see table_sink.h.
//
//   void Visits(tusk::stream::Environment& env) {
//     env.From(tusk::sql::RowsOf<Visit>(env, "shop.visits"))   // rows as structs: sqlgateway/api/columns.h
//         .To(tusk::stream::TextFiles("/visits"));
//   }
//   int main(int argc, char** argv) { return tusk::sql::Main(argc, argv, Visits); }
//
// All rows that the table has, then those that are added, each once. A table is one split, so its rows come in the order of its commits.
// Errors: as table_follower.h. Thread: as mapreduce/datastream/source.h.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "mapreduce/datastream/stream_connector.h"
#include "sqlgateway/api/table_follower.h"
#include "sqlgateway/api/table_sink.h"

// AsCsv and AsJson see the columns of a row.
template <class... T>
inline constexpr bool tusk::stream::form_internal::kIsGroup<tusk::sql::ColumnTuple<T...>> = true;

namespace tusk::sql {

// As tusk::stream::Main, and with the settings of SQL.
int Main(int argc, char** argv, stream::Define define, mr::UsageText usage = stream::StreamUsage("A stream."));

// Returns the settings that Main adds to those of every stream.
stream::MoreSettings StreamSettings();

// Returns a field for each column, for programs that learn their columns at run time.
Result<std::vector<RowField>> FieldsOfTable(stream::Environment& env, std::string table);
// Like RowsOf, but each record is the bytes of a row, which row_internal::TakeField reads.
std::shared_ptr<stream::Source<std::string_view>> RawRowsOf(stream::Environment& env, std::string table,
                                                            std::vector<RowField> fields, FollowOptions options = {});

namespace table_stream_internal {

std::string WarehouseOf(const stream::Environment& env);
std::string GatewayOf(const stream::Environment& env);
// Returns whether the table can be checked here. Of the cluster's tasks, only those that read or write start an engine.
bool ChecksTableHere(stream::Environment& env, const std::string& table);

// Refuses the program, before it is submitted, if the table does not fit.
FollowedTable Describe(stream::Environment& env, std::string name, std::vector<RowField> fields, FollowOptions options);
std::unique_ptr<FileFollower> FollowFiles(stream::Environment& env, std::string name, std::vector<RowField> fields);
Result<std::vector<stream::SplitName>> SplitsOfFiles(FileFollower& follower);

// Decodes a row into `row`, and emits it.
template <TableRow Row>
TableFollower::Take EmitRows(Row& row, stream::Time clock, stream::Receiver<Row>& out) {
  return [&row, clock, &out](std::string_view bytes, size_t* column) {
    row_internal::Taken taken{};
    *column = row_internal::TakeRow(bytes, &row, &taken);
    if (taken == row_internal::Taken::kValue) out.Take(row, clock);
    return taken;
  };
}

inline TableFollower::Take EmitRows(std::string_view& /*row*/, stream::Time clock, stream::Receiver<std::string_view>& out) {
  return [clock, &out](std::string_view bytes, size_t* /*column*/) {
    out.Take(bytes, clock);
    return row_internal::Taken::kValue;
  };
}

template <class Row>
class Reader final : public stream::SplitReader<Row> {
 public:
  explicit Reader(std::unique_ptr<TableFollower> follower) : follower_(std::move(follower)) {}

  Result<stream::ReadEnd> Read(uint64_t records, stream::Time clock, stream::Receiver<Row>& out) override {
    follower_->end_version = [&out] { out.EndGroup(); };
    TUSK_ASSIGN(const bool more, follower_->Read(records, EmitRows(row_, clock, out)));
    return more ? stream::ReadEnd::kMore : stream::ReadEnd::kWaiting;
  }
  std::string position() const override { return follower_->position(); }

 private:
  const std::unique_ptr<TableFollower> follower_;
  Row row_{};
};

template <TableRow Row>
class FileSplitReader final : public stream::SplitReader<Row> {
 public:
  FileSplitReader(std::unique_ptr<FileReader> file, stream::InputFile input) : file_(std::move(file)), input_(std::move(input)) {}

  Result<stream::ReadEnd> Read(uint64_t records, stream::Time clock, stream::Receiver<Row>& out) override {
    if (!input_.was_opened() || input_.HasChanged()) TUSK_TRY(input_.OpenAndChecksum());
    TUSK_ASSIGN(const FileReader::End end, file_->Read(records, EmitRows(row_, clock, out)));
    if (end == FileReader::End::kEnded) {
      // The fingerprint of a finished file must not cover bytes that are still to be read.
      return file_->length() > 0 && file_->length() < input_.length() ? stream::ReadEnd::kComing : stream::ReadEnd::kEnded;
    }
    if (end == FileReader::End::kUnfinished) return stream::ReadEnd::kResting;
    return end == FileReader::End::kMore ? stream::ReadEnd::kMore : stream::ReadEnd::kComing;
  }
  std::string position() const override { return file_->position(); }
  stream::FileFingerprint fingerprint() const override { return input_.fingerprint(); }
  void ExpectFingerprint(const stream::FileFingerprint& fingerprint) override { input_.ExpectFingerprint(fingerprint); }
  bool resumes_from_start() const override { return true; }

 private:
  const std::unique_ptr<FileReader> file_;
  stream::InputFile input_;
  Row row_{};
};

class TableFileList final : public stream::FileList {
 public:
  // The follower outlives it.
  explicit TableFileList(FileFollower* follower) : follower_(*follower) {}
  Result<std::shared_ptr<const stream::FileListing>> ListFiles() override;
  Result<bool> IsDeleted(uint64_t inode) override { return stream::IsInodeDeleted(*follower_.table().files, inode); }
  uint32_t GroupOfFile(uint64_t inode) const override { return stream::SpreadGroup(static_cast<uint32_t>(inode)); }
  bool continues_finished_files() const override { return true; }
  size_t max_open_files() const override { return FileFollower::kMaxOpenFiles; }
  stream::InputFile FileOf(const std::string& split) const;

 private:
  FileFollower& follower_;
  std::shared_ptr<const stream::FileListing> listing_ = std::make_shared<const stream::FileListing>();
};

}  // namespace table_stream_internal

template <class Row>
class TableSource final : public stream::Source<Row> {
 public:
  explicit TableSource(FollowedTable table) : table_(std::move(table)) {}

  // Not by the table's name, which may change under a stream that is stopped.
  Result<std::vector<stream::SplitName>> Splits() override { return std::vector<stream::SplitName>{{"rows", 0}}; }
  std::string PlaceOf(const std::string&) const override { return table_.name; }
  std::vector<LineageItem> ReadDatasets() const override { return {{"table", table_.name}}; }
  bool reads_in_groups() const override { return true; }
  Result<std::unique_ptr<stream::SplitReader<Row>>> Open(const std::string&, const std::string& position) override {
    TUSK_ASSIGN(auto follower, TableFollower::Open(table_, position, tusk::Clock::System()));
    return std::unique_ptr<stream::SplitReader<Row>>(std::make_unique<table_stream_internal::Reader<Row>>(std::move(follower)));
  }

 private:
  const FollowedTable table_;
};

// `table`: "shop.visits", or "shop.visits@12" to begin with that version. Only the columns that the row names are read.
template <TableRow Row>
std::shared_ptr<TableSource<Row>> RowsOf(stream::Environment& env, std::string table, FollowOptions options = {}) {
  return std::make_shared<TableSource<Row>>(table_stream_internal::Describe(env, std::move(table), FieldsOf<Row>(), options));
}

// Delivers the table's change data feed: its rows as inserts, and then each insert, update and delete.
template <TableRow Row>
std::shared_ptr<TableSource<Row>> ChangesOf(stream::Environment& env, std::string table, FollowOptions options = {}) {
  options.change_feed = true;
  return RowsOf<Row>(env, std::move(table), options);
}

template <TableRow Row>
class ExternalTableSource final : public stream::Source<Row> {
 public:
  explicit ExternalTableSource(std::unique_ptr<FileFollower> follower) : follower_(std::move(follower)) {}

  Result<std::vector<stream::SplitName>> Splits() override { return table_stream_internal::SplitsOfFiles(*follower_); }
  std::string PlaceOf(const std::string& split) const override { return follower_->PathOf(split); }
  std::vector<LineageItem> ReadDatasets() const override { return {{"table", follower_->table().name}}; }
  bool discovers_files() const override { return true; }
  stream::FileList* file_list() override { return &files_; }
  Result<std::unique_ptr<stream::SplitReader<Row>>> Open(const std::string& split, const std::string& position) override {
    TUSK_ASSIGN(auto file, follower_->Open(split, position));
    return std::unique_ptr<stream::SplitReader<Row>>(
        std::make_unique<table_stream_internal::FileSplitReader<Row>>(std::move(file), files_.FileOf(split)));
  }

 private:
  const std::unique_ptr<FileFollower> follower_;
  table_stream_internal::TableFileList files_{follower_.get()};
};

// Delivers the rows of each file of an external table once, when the file has been closed, and keeps watching for new files and rows.
template <TableRow Row>
std::shared_ptr<ExternalTableSource<Row>> RowsOfFiles(stream::Environment& env, std::string table) {
  return std::make_shared<ExternalTableSource<Row>>(table_stream_internal::FollowFiles(env, std::move(table), FieldsOf<Row>()));
}

}  // namespace tusk::sql
