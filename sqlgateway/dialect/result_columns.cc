#include "sqlgateway/dialect/result_columns.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

namespace tusk::sql::dialect {
namespace {

constexpr size_t kMaxColumns = 1664;  // of a result, in PostgreSQL

struct SourceColumn {
  std::string name;
  ColumnOrigin origin;
};
using SourceColumns = std::optional<std::vector<SourceColumn>>;  // nothing: nobody knows them
struct KnownSource {
  const ResultSource* source;
  SourceColumns columns;
};

bool Has(const std::vector<std::string>& names, const std::string& name) { return std::ranges::find(names, name) != names.end(); }

const SourceColumn* ColumnIn(const KnownSource& source, const std::string& name) {
  if (!source.columns) return nullptr;
  const auto found = std::ranges::find(*source.columns, name, &SourceColumn::name);
  return found == source.columns->end() ? nullptr : &*found;
}

const SourceColumn* ColumnIn(std::span<const KnownSource> sources, const std::string& name) {
  for (const KnownSource& source : sources) {
    if (const SourceColumn* column = ColumnIn(source, name)) return column;
  }
  return nullptr;
}

// The columns of *, or of alias.*; false: they are not known.
bool AppendAll(const ResultColumns& result, std::span<const KnownSource> sources, const std::string& alias,
               std::vector<SourceColumn>* columns) {
  for (const std::string& name : alias.empty() ? result.first : std::vector<std::string>()) {
    const SourceColumn* column = ColumnIn(sources, name);
    if (column == nullptr) return false;
    columns->push_back(*column);
  }
  bool found = false;
  for (size_t i = 0; i < sources.size(); ++i) {
    const ResultSource& source = *sources[i].source;
    if (!alias.empty() && source.alias != alias) continue;
    if (!sources[i].columns) return false;
    found = true;
    for (const SourceColumn& column : *sources[i].columns) {
      const bool is_there = Has(result.first, column.name) || Has(source.joined, column.name) ||
                            (source.natural && ColumnIn(sources.first(i), column.name) != nullptr);
      if (!alias.empty() || !is_there) columns->push_back(column);
    }
  }
  return found;
}

class Expansion {
 public:
  explicit Expansion(const ColumnsOfRelation& columns_of) : columns_of_(columns_of) {}

  // Once for each query, however often WITH has it read.
  const SourceColumns& Of(const ResultColumns& result) {
    const auto known = known_.find(&result);
    return known != known_.end() ? known->second : known_[&result] = Expand(result);
  }

 private:
  KnownSource Know(const ResultSource& source) {
    KnownSource known{&source, std::nullopt};
    if (source.query) {
      known.columns = Of(*source.query);
    } else if (!source.relation.name.empty()) {
      std::vector<SourceColumn> columns;
      for (const std::string& column : columns_of_(source.relation)) columns.push_back({column, {source.relation, column}});
      if (!columns.empty()) known.columns = std::move(columns);
    }
    for (size_t i = 0; known.columns && i < std::min(source.renamed.size(), known.columns->size()); ++i)
      (*known.columns)[i].name = source.renamed[i];
    return known;
  }

  SourceColumns Expand(const ResultColumns& result) {
    std::vector<KnownSource> sources;
    for (const ResultSource& source : result.sources) sources.push_back(Know(source));
    std::vector<SourceColumn> columns;
    for (const ResultTarget& target : result.targets) {
      if (target.all && !AppendAll(result, sources, target.source, &columns)) return std::nullopt;
      if (columns.size() > kMaxColumns) return std::nullopt;  // before others read them twice
      if (target.all) continue;
      SourceColumn& column = columns.emplace_back(SourceColumn{target.name, {}});
      for (const KnownSource& source : sources) {
        if (target.column.empty() || (!target.source.empty() && source.source->alias != target.source)) continue;
        const SourceColumn* const found = ColumnIn(source, target.column);
        if (found == nullptr) continue;
        column.origin = found->origin;
        break;
      }
    }
    return columns;
  }

  const ColumnsOfRelation& columns_of_;
  std::map<const ResultColumns*, SourceColumns> known_;
};

}  // namespace

std::vector<ColumnOrigin> OriginsOf(const ResultColumns& result, const ColumnsOfRelation& columns_of) {
  std::vector<ColumnOrigin> origins;
  Expansion expansion(columns_of);
  if (const SourceColumns& columns = expansion.Of(result)) {
    for (const SourceColumn& column : *columns) origins.push_back(column.origin);
  }
  return origins;
}

}  // namespace tusk::sql::dialect
