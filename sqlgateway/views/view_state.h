// The state of a continuous view: how it is computed from rows, how it is stored, and which rows of the view it stands for.
//
// The state is kept in Delta tables below the view's directory, which are committed together with the view.
// Errors: SQL errors, and those of the file system. Thread: that of the ViewQueries.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sqlgateway/views/view_plan.h"

namespace tusk::sql::views {

// Microseconds since 1970. There is none before the first row.
using Watermark = std::optional<int64_t>;

// `generation` is a GenerationDirectory.
std::string KeyedStateFolder(const std::string& generation);
std::string TopicRecordsFolder(const std::string& generation, size_t input);
// Creates the directory of a generation with its empty tables, which nothing refers to until the view's metadata is committed.
Status CreateGeneration(warehouse::Context& context, const ViewPlan& plan, const std::string& view_folder, int64_t generation);
Result<warehouse::Target> OpenStateTable(warehouse::Context& context, const std::string& folder);

// `stored` is a FROM item with rows of the table of keyed state. Their places, tusk_file and file_row_number, stay at the end.
Result<Relation> ReadState(ViewQueries& queries, const KeyedPlan& plan, const warehouse::Target& table,
                           const std::string& stored);
Result<Relation> WithoutPlaces(ViewQueries& queries, const KeyedPlan& plan, Relation state);
// Returns a query of the engine that stores `state` in the table of keyed state.
Result<std::string> StoredState(ViewQueries& queries, const KeyedPlan& plan, Relation state, const warehouse::Target& table);

Result<Relation> StateOfRows(ViewQueries& queries, const KeyedPlan& plan, Relation rows);
// Returns the watermark after the rows that are bound to the windowed occurrence. It never goes back.
Result<Watermark> AdvanceWatermark(ViewQueries& queries, const ViewPlan& plan, Watermark before);
// Returns a condition on the state that holds for the windows that the watermark has closed.
std::string ClosedWindows(const ViewPlan& plan, Watermark watermark);
// Returns the rows of the view for these rows of the state.
Result<Relation> ResultOfState(ViewQueries& queries, const ViewPlan& plan, Relation state, Watermark watermark);

// Returns all rows of the view, for the relations that PlanView has bound.
Result<dialect::Query> QueryOfAllRows(ViewQueries& queries, const ViewPlan& plan);

// A subscription can change the types of a materialized view's inputs, and the view's columns would then round. Returns the view
// with the types of its query, for writing rows that replace all others.
Result<warehouse::Target> WithResultTypes(engine::Engine& engine, const warehouse::Target& view, const dialect::Query& query);

}  // namespace tusk::sql::views
