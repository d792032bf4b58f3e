// Joins the values of Kafka records into one file, in which each value is exactly one row. A value is checked before it is added,
// so that a malformed one cannot merge with its neighbors or become several rows.
//
// Errors: kInvalidArgument.
// Thread: one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/avro/schema.h"
#include "common/base/result.h"
#include "sqlgateway/storage/files/file_options.h"

namespace tusk::sql::views {

class KafkaValues {
 public:
  // The format is JSON, CSV with a stated delimiter and quote, or Avro. With `schema_id`, each value of Avro begins with the header
  // of Confluent's schema registry.
  static Result<KafkaValues> Make(const files::FileOptions& options, size_t columns, std::optional<uint32_t> schema_id);

  // A value that is refused adds nothing.
  Status Add(std::string_view value);

  size_t bytes() const { return rows_.size(); }
  std::string File() const;

 private:
  KafkaValues() = default;
  Status AddJson(std::string_view value);
  Status AddCsv(std::string_view value);
  Status AddAvro(std::string_view value);

  files::FileOptions options_;
  size_t columns_ = 0;
  text::CsvDialect dialect_;
  text::CsvRecord fields_;
  std::optional<avro::Schema> schema_;
  std::optional<uint32_t> schema_id_;
  std::string sync_marker_, rows_;
};

}  // namespace tusk::sql::views
