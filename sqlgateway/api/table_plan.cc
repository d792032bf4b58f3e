#include "sqlgateway/api/table_plan.h"

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/api/external_table.h"
#include "sqlgateway/api/field_fit.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/storage/tables/added_columns.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql {
namespace {

// To open a file takes about as long as to read so many bytes.
constexpr uint64_t kOpenBytes = 64 << 10;
constexpr size_t kMaxHosts = 3;

// Who has most of the bytes [begin, end).
std::vector<std::string> HostsOf(const dfs::LocatedFile& file, uint64_t begin, uint64_t end) {
  std::map<std::string, uint64_t> bytes;
  uint64_t at = 0;
  for (const dfs::LocatedBlock& block : file.blocks) {
    const uint64_t last = at + block.block.length;
    const uint64_t common = std::min(end, last) - std::min(std::min(end, last), std::max(begin, at));
    for (const dfs::DataNodeInfo& node : block.locations) {
      if (common > 0) bytes[node.host] += common;
    }
    at = last;
  }
  std::vector<std::string> hosts;
  for (const auto& [host, count] : bytes) hosts.push_back(host);
  std::ranges::stable_sort(hosts, std::greater(), [&](const std::string& host) { return bytes[host]; });
  hosts.resize(std::min(hosts.size(), kMaxHosts));
  return hosts;
}

// Row groups of a large file, put together to pieces of about `split_bytes`.
Result<std::vector<TablePiece>> Cut(warehouse::Warehouse& warehouse, size_t number, const std::string& path,
                                    const dfs::LocatedFile& located, uint64_t split_bytes) {
  TUSK_ASSIGN(const auto rows,
              warehouse.engine().Run(FormatSql("SELECT any_value(row_group_num_rows), sum(total_compressed_size)::BIGINT FROM "
                                               "parquet_metadata({}) GROUP BY row_group_id ORDER BY row_group_id",
                                               SqlString("dfs://" + path))));
  std::vector<TablePiece> pieces;
  uint64_t row = 0, begin = 0;
  TablePiece piece{.file = number};
  const auto end_piece = [&] {
    if (piece.rows == 0) return;
    piece.hosts = HostsOf(located, begin, begin + piece.bytes);
    begin += piece.bytes;
    pieces.push_back(std::exchange(piece, {.file = number, .first_row = row}));
  };
  while (true) {
    TUSK_ASSIGN(const size_t count, rows->Next());
    if (count == 0) break;
    for (size_t i = 0; i < count; ++i) {
      const uint64_t group_rows = std::strtoull(rows->Text(i, 0).value_or("0").c_str(), nullptr, 10),
                     bytes = std::strtoull(rows->Text(i, 1).value_or("0").c_str(), nullptr, 10);
      if (piece.bytes + bytes > split_bytes) end_piece();
      piece.rows += group_rows;
      piece.bytes += bytes;
      row += group_rows;
    }
  }
  end_piece();
  return pieces;
}

Result<std::vector<TablePiece>> PiecesOf(warehouse::Warehouse& warehouse, const warehouse::Target& table, uint64_t split_bytes) {
  const auto& files = table.snapshot->files;
  std::vector<std::string> paths;
  for (const tables::DataFile& file : files) paths.push_back(tables::AbsolutePath(table.relation.folder, file.path));
  TUSK_ASSIGN(const auto located, warehouse.catalog().files().LocateAll(paths));
  std::vector<TablePiece> pieces;
  for (size_t i = 0; i < files.size(); ++i) {
    if (located[i].status.path.empty())
      return NotFound(paths[i] + ", a file of " + table.relation.name + ", is not there; has it been vacuumed?");
    if (files[i].size <= split_bytes) {
      pieces.push_back({.file = i, .bytes = files[i].size, .hosts = HostsOf(located[i], 0, files[i].size)});
      continue;
    }
    TUSK_ASSIGN(auto cut, Cut(warehouse, i, paths[i], located[i], split_bytes));
    std::ranges::move(cut, std::back_inserter(pieces));
  }
  return pieces;
}

// Each map gets the same number of bytes, and reads the records that begin in them.
Result<std::vector<mr::InputSplit>> PlanByteRanges(dfs::FileSystem& fs, const ExternalRows& rows, uint64_t split_bytes,
                                                   const std::string& plan_path) {
  const std::vector<tables::DataFile>& files = rows.files.snapshot->files;
  uint64_t bytes = 0;
  for (const tables::DataFile& file : files) bytes += std::max<uint64_t>(file.size, 1);
  const auto maps = static_cast<uint32_t>((bytes + split_bytes - 1) / split_bytes);
  std::vector<mr::InputSplit> splits;
  jobs::BatchPlan plan;
  for (uint32_t map = 0; map < maps; ++map) {
    std::vector<tables::DataFile> share = engine::SplitTextFiles(files, map, maps);
    if (share.empty()) continue;
    mr::InputSplit& split = splits.emplace_back();
    split.path = plan_path;
    split.offset = plan.fragments.size();
    for (const tables::DataFile& file : share) split.length += file.size;
    const tables::DataFile& largest = *std::ranges::max_element(share, {}, &tables::DataFile::size);
    TUSK_ASSIGN(const auto located, fs.LocateAll({largest.path}));
    split.hosts = HostsOf(located.at(0), engine::RangeOf(largest).begin, engine::RangeOf(largest).end);
    plan.fragments.push_back({.sql = rows.sql});
    plan.tables.emplace(split.offset, rows.Only(std::move(share)));
  }
  if (!splits.empty()) TUSK_TRY(dfs::WriteWholeFile(fs, plan_path, jobs::EncodePlan(plan), {}));
  return splits;
}

}  // namespace

std::vector<std::vector<TablePiece>> ShareOut(std::vector<TablePiece> pieces, uint64_t max_bytes) {
  const auto host = [](const TablePiece& piece) { return piece.hosts.empty() ? std::string() : piece.hosts.front(); };
  std::ranges::stable_sort(pieces, {}, host);
  std::vector<std::vector<TablePiece>> shares;
  uint64_t bytes = 0;
  for (TablePiece& piece : pieces) {
    const uint64_t cost = piece.bytes + kOpenBytes;
    // Rows out of the middle of a file are read by a condition, which is the whole share's.
    const bool alone = piece.rows > 0 || (!shares.empty() && shares.back().back().rows > 0);
    if (shares.empty() || alone || bytes + cost > max_bytes || host(shares.back().front()) != host(piece)) {
      shares.emplace_back();
      bytes = 0;
    }
    bytes += cost;
    shares.back().push_back(std::move(piece));
  }
  return shares;
}

Result<std::vector<mr::InputSplit>> PlanTable(warehouse::Warehouse& warehouse, const std::string& name,
                                              const std::vector<RowField>& fields, uint64_t split_bytes,
                                              const std::string& plan_path) {
  TUSK_ASSIGN(const auto external, PlanExternalRows(warehouse, name, fields, /*is_followed=*/false));
  if (external) return PlanByteRanges(warehouse.catalog().files(), *external, split_bytes, plan_path);
  TUSK_ASSIGN(const warehouse::TableName parsed, warehouse::ParseTableName(name));
  TUSK_ASSIGN(const warehouse::Target table, warehouse.OpenTable(parsed));
  TUSK_ASSIGN(const std::string list, ReadList(name, table.snapshot->metadata, fields));
  TUSK_ASSIGN(auto pieces, PiecesOf(warehouse, table, split_bytes));
  std::vector<mr::InputSplit> splits;
  jobs::BatchPlan plan;
  for (const std::vector<TablePiece>& share : ShareOut(std::move(pieces), split_bytes)) {
    const uint64_t number = splits.size();
    auto snapshot = std::make_shared<tables::Snapshot>();
    snapshot->metadata = table.snapshot->metadata;
    mr::InputSplit& split = splits.emplace_back();
    split.path = plan_path;
    split.offset = number;
    split.hosts = share.front().hosts;
    for (const TablePiece& piece : share) {
      split.length += piece.bytes;
      snapshot->files.push_back(table.snapshot->files[piece.file]);
    }
    const uint64_t first = share.front().first_row, rows = share.front().rows;
    const std::string range = rows == 0
                                  ? ""
                                  : FormatSql(" WHERE {} BETWEEN {} AND {}",
                                              SqlName(tables::PlaceColumnsOf(snapshot->metadata).row), first, first + rows - 1);
    plan.fragments.push_back({.sql = "SELECT " + list + " FROM share" + range});
    plan.tables.emplace(number, engine::TableData{std::move(snapshot), table.relation.folder, rows > 0});
  }
  if (splits.empty()) return splits;
  TUSK_TRY(dfs::WriteWholeFile(warehouse.catalog().files(), plan_path, jobs::EncodePlan(plan), {}));
  return splits;
}

}  // namespace tusk::sql
