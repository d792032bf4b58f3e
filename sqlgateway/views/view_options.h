// What makes a materialized view a continuous one, as its table's metadata stores it. docs/developing/formats/tables.md describes the form.
//
// Errors: SQL errors. Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::views {

struct ViewOptions {
  // CREATE and REFRESH each start a generation with a higher number, which has no state yet.
  int64_t generation = 0;
  // The shortest time from the start of one micro-batch to that of the next.
  int64_t interval_ms = 100;
  // How far the watermark stays behind the latest event time. Without it, the view also has windows that are still open.
  std::optional<int64_t> watermark_delay_us{};
  // The settings of the session that has started the generation.
  std::string time_zone{}, date_style{}, interval_style{}, extra_float_digits{}, bytea_output{};
};

// Whether the option of CREATE MATERIALIZED VIEW is one of those that ParseViewOptions reads.
bool IsViewOption(std::string_view name);
// Returns nothing for a view that is not continuous.
Result<std::optional<ViewOptions>> ParseViewOptions(const dialect::Options& options);

Result<std::optional<ViewOptions>> ViewOptionsOf(const tables::Metadata& metadata);
void PutViewOptions(const ViewOptions& options, tables::Metadata* metadata);
// Returns whether it had any.
bool EraseViewOptions(tables::Metadata* metadata);

// Sets the properties that suit a table with several commits a second. Removed files and old versions are kept for `retention`.
void SetStreamingProperties(const std::string& retention, tables::Metadata* metadata);

// `folder` is that of the view.
std::string StateDirectory(const std::string& folder);
std::string GenerationDirectory(const std::string& folder, int64_t generation);

}  // namespace tusk::sql::views
