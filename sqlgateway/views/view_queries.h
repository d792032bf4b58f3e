// Analyzes and runs the queries of a continuous view. They are in PostgreSQL's dialect, and read only relations that have been
// bound to their names, so the same text serves for all rows of an input and for its new ones.
//
// A relation is only a text of the engine until it is materialized: as a temporary table, or in files if the step is large
// enough for jobs. Both live as long as this object.
// Errors: SQL errors. Thread: that of the context.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/row_lookup.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/analyzer/analyzer.h"
#include "sqlgateway/views/staged_rows.h"

namespace tusk::sql::views {

using analyzer::Relation;
using warehouse::IndexPolicy;
using warehouse::LookupKey;
using warehouse::LookupKeyOf;
using warehouse::Probes;
using warehouse::ProbesOf;
using warehouse::RowLookup;

// A query calls these for the time of its micro-batch, and for that of the one before.
inline constexpr std::string_view kClockName = R"("tusk clock")", kEarlierClockName = R"("tusk earlier clock")";
// Replaces the calls of a function without arguments.
std::string ReplaceCalls(const std::string& text, std::string_view function, const std::string& replacement);

// Returns who runs a query over so many bytes, or nothing for the engine of this process.
using RunnerForBytes = std::function<warehouse::WriteRunner(uint64_t bytes)>;

class ViewQueries final : public warehouse::TemporaryTables, private analyzer::Catalog {
 public:
  explicit ViewQueries(warehouse::Context& context);
  ViewQueries(const ViewQueries&) = delete;

  // Returns the catalog in which the view's inputs are found.
  analyzer::Catalog& stored() { return *stored_; }

  void SetClock(int64_t earlier_ms, int64_t now_ms);
  bool has_clock_moved() const { return earlier_ms_ != now_ms_; }
  void NoteEngineAggregate(const std::string& name) { engine_aggregates_.insert(name); }
  bool IsEngineAggregate(const std::string& name) const { return engine_aggregates_.contains(name); }

  // `scratch` is as for StagedRows.
  void UseJobs(RunnerForBytes runner_for, std::string scratch);
  warehouse::WriteRunner RunnerFor(uint64_t bytes) const { return runner_for_ ? runner_for_(bytes) : nullptr; }
  // Chooses the runner of the following queries.
  void ExpectBytes(uint64_t bytes) { runner_ = RunnerFor(bytes); }
  const warehouse::WriteRunner& runner() const { return runner_; }
  // Keeps the result of a query of the engine where the runner can read it. The second runs the query in this process.
  Result<KeptRows> Store(const std::string& select) { return StoreBy(select, runner_); }
  Result<KeptRows> StoreSmall(const std::string& select) { return StoreBy(select, nullptr); }

  void Bind(const std::string& name, Relation relation) { bound_[name] = std::move(relation); }
  Result<Relation> Analyze(const std::string& text);
  // Binds the relation to the name, and analyzes the text.
  Result<Relation> Apply(const std::string& text, const std::string& name, Relation relation);
  Result<Relation> UnionAll(Relation first, Relation second);
  Result<Relation> Materialize(Relation relation);
  // Materializes the relation if there is one, and returns it if it has rows.
  Result<std::optional<Relation>> UnlessEmpty(const std::optional<Relation>& relation);
  // Returns the first row of a query that has one.
  Result<std::vector<engine::Cell>> FirstRow(const std::string& text);

  // Returns the relation's rows as CREATE TABLE AS would store them.
  Result<dialect::Query> QueryForTable(Relation relation);
  // Returns a query of the engine with those rows in the stored types of the table.
  Result<std::string> StoredForm(Relation relation, const warehouse::Target& table);

 private:
  Result<KeptRows> StoreBy(const std::string& select, const warehouse::WriteRunner& writer);
  Result<Relation> FindRelation(const dialect::Name& name) override;
  Result<Relation> FindTarget(const dialect::Name& name) override;
  Result<std::vector<types::Field>> Describe(const std::string& engine_query, bool reads_data) override;
  Result<std::shared_ptr<const types::UserType>> FindType(const dialect::Name& name) override;
  Result<std::vector<analyzer::SqlFunction>> FindFunctions(const dialect::Name& name) override;

  const std::unique_ptr<analyzer::Catalog> stored_;
  std::map<std::string, Relation> bound_;
  std::set<std::string> engine_aggregates_;
  int64_t earlier_ms_ = 0, now_ms_ = 0;
  RunnerForBytes runner_for_;
  warehouse::WriteRunner runner_;
  std::optional<StagedRows> staged_;
};

// Returns a FROM item of the engine that has the rows of `stored`, another such item, in the types that users see.
// `more_columns` begins with a comma.
std::string ShownRows(const tables::Metadata& metadata, const std::string& stored, const std::string& more_columns = "");
// Returns a FROM item of the engine whose columns have the names of the relation's.
std::string WithColumnNames(const Relation& relation);
// Returns a FROM item with the rows of both. One of them may be an empty text.
std::string UnionOf(const std::string& first, const std::string& second);
// Returns a FROM item of the engine with the columns of an external table, and no rows.
std::string NoRowsOf(const catalog::Definition& definition);

}  // namespace tusk::sql::views
