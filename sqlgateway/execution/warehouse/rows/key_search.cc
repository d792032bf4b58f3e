#include "sqlgateway/execution/warehouse/rows/key_search.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"

namespace tusk::sql::warehouse {
namespace {

Target WithOnlyKeyColumns(const Target& target, const std::vector<std::string>& key) {
  auto narrow = std::make_shared<tables::Snapshot>(*target.snapshot);
  const std::vector<std::string>& partitioned_by = narrow->metadata.partition_columns;
  std::erase_if(narrow->metadata.fields, [&](const tables::Field& field) {
    return std::ranges::count(key, field.name) == 0 && std::ranges::count(partitioned_by, field.name) == 0;
  });
  std::ranges::sort(narrow->files, {}, &tables::DataFile::path);
  return {target.relation, std::move(narrow)};
}

}  // namespace

Result<std::optional<std::string>> FindRowsByKey(TemporaryTables& kept, const Target& target,
                                                 const std::vector<tables::DataFile>& files, const std::vector<std::string>& key,
                                                 const std::string& wanted) {
  const std::optional<std::string> nothing;
  RowLookup* const lookup = kept.context().lookup;
  const tables::Metadata& metadata = target.snapshot->metadata;
  if (lookup == nullptr || files.empty() || !lookup->HasLargeFile(*target.snapshot) || ColumnHidingRowPlaces(metadata) != nullptr)
    return nothing;
  std::vector<LookupKey> keys;
  for (const std::string& name : key) {
    const auto field = std::ranges::find(metadata.fields, name, &tables::Field::name);
    if (field == metadata.fields.end()) return nothing;
    const analyzer::RelationColumn column{.name = name, .type = ColumnType(*field)};
    const std::optional<LookupKey> comparable = LookupKeyOf(column, column);
    if (!comparable) return nothing;
    keys.push_back(*comparable);
  }
  TUSK_TRY(kept.context().AwaitDataFile());
  TUSK_ASSIGN(const Probes probes, ProbesOf(kept, std::move(keys), wanted));
  const Result<std::string> candidates = lookup->Candidates(kept, WithOnlyKeyColumns(target, key), files, probes);
  if (candidates.ok()) return std::optional(probes.Filter(*candidates));
  if (FromStatus(candidates.status()).code == sqlstate::kOutOfMemory) return nothing;
  return candidates.status();
}

}  // namespace tusk::sql::warehouse
