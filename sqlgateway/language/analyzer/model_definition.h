// What is stored with a model besides its parameters: how rows become its inputs, what it returns, and where it came from.
//
// The format is in docs/developing/formats/models.md. Errors: XX001 for a text that is no definition.
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::analyzer {

// The table property that has the definition. It makes a table a model.
inline constexpr const char* kModelProperty = "tusk.model";

struct ModelColumn {
  // These are as in learning::ColumnKind.
  enum class Kind : uint8_t { kNumber, kCategory, kCategories, kWeightedCategories };
  std::string name{};
  Kind kind = Kind::kNumber;
  // The type whose values a kCategory has as texts, as types::TypeText writes it.
  std::string type{};
  // The value is the column `input` or, if that is empty, an expression of TRANSFORM in PostgreSQL's dialect.
  std::string input{}, expression{};
  // If this is not empty, the value is a record, of which this field is meant.
  std::string field{};
};

struct ModelDefinition {
  // kRating predicts a known kind of value for a user and an item, while kRanking only orders the items.
  enum class Task : uint8_t { kRegression, kClassification, kClustering, kProjection, kRating, kRanking };
  struct InputType {
    std::string name{}, type{};
  };
  struct Source {
    // A schema and a name, or a path.
    std::string name{};
    // Files have no version, and neither has a table with uncommitted changes.
    std::optional<int64_t> version{};
  };
  using Rows = std::vector<std::vector<std::optional<std::string>>>;

  // This is random, and differs between the versions of a model.
  std::string id{};
  std::string model_type{};
  Task task = Task::kRegression;
  std::vector<ModelColumn> features{};
  std::optional<ModelColumn> label{};
  // The columns of the training query, if there is a TRANSFORM.
  std::vector<InputType> input_types{};
  std::vector<std::string> classes{};
  // The number of principal components.
  int64_t components = 0;

  std::string query{}, options{}, transform{};
  std::vector<Source> sources{};
  int64_t trained_ms = 0, training_rows = 0, evaluation_rows = 0;
  // What ML.EVALUATE and ML.CONFUSION_MATRIX return without data, as the engine's texts. They are empty if nothing was stored.
  Rows metrics{}, confusion_matrix{};

  bool recommends() const { return task == Task::kRating || task == Task::kRanking; }
};

std::string EncodeModelDefinition(const ModelDefinition& definition);
Result<ModelDefinition> DecodeModelDefinition(std::string_view json);

}  // namespace tusk::sql::analyzer
