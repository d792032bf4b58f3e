// How far a continuous view has read its inputs. The commit of a micro-batch also gives the file with its position its name.
//
// Errors: kCorruption. Thread: values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::views {

// Each kind of input has its own keys, which docs/developing/formats/tables.md lists. It is empty before the first micro-batch.
using InputPosition = std::map<std::string, std::string>;

struct ViewPosition {
  // In the order of ViewPlan::inputs.
  std::vector<InputPosition> inputs{};
  std::optional<int64_t> watermark_us{};
  int64_t batches = 0, recomputations = 0, late_rows = 0;
  // The name of the directory with the tables of the steps, if the plan has a fingerprint. Each step then has its own watermark.
  std::string plan_directory{};
  std::map<uint64_t, int64_t> step_watermarks_us{};
  // The value of now(), or 0 if the query does not read the clock.
  int64_t clock_ms = 0;
  bool operator==(const ViewPosition&) const = default;
};

std::string EncodeViewPosition(const ViewPosition& position);
Result<ViewPosition> DecodeViewPosition(std::string_view bytes);

}  // namespace tusk::sql::views
