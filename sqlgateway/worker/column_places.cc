#include "sqlgateway/worker/column_places.h"

#include <algorithm>

namespace tusk::sql::worker {

std::vector<ColumnPlace> PlacesInTables(const warehouse::NameResolver& names, const dialect::ResultColumns* source) {
  std::vector<ColumnPlace> places;
  if (source == nullptr) return places;
  const auto columns_of = [&names](const dialect::Name& name) { return names.ColumnsMet(name); };
  for (const auto& [relation, column] : dialect::OriginsOf(*source, columns_of)) {
    ColumnPlace& place = places.emplace_back();
    const catalog::Relation* const met = names.Met(relation);
    // What the open transaction has made has no oid of its own yet.
    if (met == nullptr || met->oid <= 1) continue;
    const std::vector<std::string> columns = names.ColumnsMet(relation);
    place = {met->oid, static_cast<int>(std::ranges::find(columns, column) - columns.begin()) + 1, column};
  }
  return places;
}

}  // namespace tusk::sql::worker
