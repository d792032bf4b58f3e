// The tables and paths that the script of a step names. Scripts are scanned, not parsed, so this cannot fail. It is only for
// showing to people: nothing is scheduled or deleted by it.
//
// Thread: pure functions.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "common/base/lineage_item.h"

namespace tusk::flow {

struct Lineage {
  std::set<LineageItem> reads{}, writes{};
  // The script does something whose data is not known.
  bool is_partial = false;
};

// An empty schema is public.
LineageItem TableDataset(std::string_view schema, std::string_view table);
// Takes TABLE or SCHEMA.TABLE, which is in lower case unless it is quoted.
LineageItem TableDataset(std::string_view written);

void AddSqlLineage(std::string_view script, Lineage* lineage);
void AddHiveLineage(std::string_view script, Lineage* lineage);
void AddPigLineage(std::string_view script, Lineage* lineage);

}  // namespace tusk::flow
