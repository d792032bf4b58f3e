// A model is a table that only CREATE MODEL changes. docs/developing/formats/models.md describes it.
//
// Thread: pure functions.
#pragma once

#include <string>

#include "sqlgateway/language/analyzer/model_definition.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::warehouse {

inline bool IsModel(const tables::Metadata& metadata) { return metadata.configuration.contains(analyzer::kModelProperty); }

// Returns the encoded definition, or an empty text if the table is not a model.
inline std::string ModelTextOf(const tables::Metadata& metadata) {
  return IsModel(metadata) ? metadata.configuration.at(analyzer::kModelProperty) : "";
}

}  // namespace tusk::sql::warehouse
