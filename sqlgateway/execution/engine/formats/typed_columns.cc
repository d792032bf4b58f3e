#include "sqlgateway/execution/engine/formats/typed_columns.h"

#include <algorithm>
#include <functional>

#include "common/avro/container.h"
#include "common/base/try.h"
#include "dfs/client/uri.h"
#include "sqlgateway/execution/engine/formats/field_conversion.h"
#include "sqlgateway/execution/engine/formats/typed_file.h"
#include "sqlgateway/storage/files/text_file.h"

namespace tusk::sql::engine {
namespace {

Status LoadAvroSchema(dfs::FileSystem& fs, std::string* option) {
  // A schema in JSON has quotes, and may have a URL in its documentation.
  if (dfs::SchemeOf(*option).find('"') == std::string_view::npos) {
    TUSK_ASSIGN(*option, dfs::PathInCluster(dfs::ClusterNamesOf(fs), *option));
  }
  if (option->starts_with('/')) {
    TUSK_ASSIGN(const auto in, fs.Open(*option));
    option->resize(std::min<uint64_t>(in->length(), avro::kMaxSchemaBytes + 1));
    TUSK_TRY(in->ReadAt(0, std::as_writable_bytes(std::span(*option))));
    if (option->starts_with("\xEF\xBB\xBF")) option->erase(0, 3);
    if (option->empty()) return Refuse(sqlstate::kInvalidParameter, "the Avro schema " + in->file().path + " is empty");
  }
  const Status valid = option->empty() ? OkStatus() : avro::Schema::Parse(*option).status();
  return valid.ok() ? valid : Refuse(sqlstate::kInvalidParameter, valid.message());
}

Status MergeTypedFields(const TypedFields& fields, bool needs_types, TypedFields* all) {
  for (const auto& [name, type] : fields) {
    const size_t index = FindTypedField(*all, name.GetIdentifierName());
    if (index == all->size()) all->emplace_back(name, type);
    duckdb::LogicalType& known = (*all)[index].second;
    if (const auto common = CommonFieldType(known, type)) {
      known = *common;
    } else if (needs_types) {
      const auto display = [](const duckdb::LogicalType& one) {
        return types::DisplayName(TypeOfEngine(WithoutNullType(one)), true);
      };
      return Refuse(sqlstate::kDatatypeMismatch,
                    "the field \"" + name.GetIdentifierName() + "\" has the type " + display(type) + ", but " + display(known) +
                        " in the files before it",
                    "Declare the columns in an external table.");
    }
  }
  return OkStatus();
}

}  // namespace

Status CompleteAvroOptions(dfs::FileSystem& fs, std::span<const files::ListedFile> listed, files::FileOptions* options) {
  TUSK_TRY(LoadAvroSchema(fs, &options->avro_schema));
  TUSK_TRY(LoadAvroSchema(fs, &options->avro_defaults));
  if (!options->avro_schema.empty() && !options->avro_defaults.empty())
    return Refuse(sqlstate::kInvalidParameter, "avro_schema and avro_defaults exclude each other");
  if (options->format != files::FileFormat::kAvro || listed.size() < 2 || !options->avro_schema.empty() ||
      !options->avro_defaults.empty())
    return OkStatus();
  std::vector<const dfs::FileStatus*> by_age;
  for (const files::ListedFile& file : listed) by_age.push_back(&file.status);
  std::ranges::stable_sort(by_age, {}, &dfs::FileStatus::modified_ms);
  for (auto newest = by_age.rbegin(); newest != by_age.rend(); ++newest) {
    TUSK_ASSIGN(const auto in, fs.Open((*newest)->path));
    if (in->length() == 0) continue;
    const auto file = avro::ContainerReader::Open(std::bind_front(&dfs::InputStream::ReadAt, in.get()), in->length());
    if (!file.ok()) return files::WithFileName((*newest)->path, file.status());
    options->avro_defaults = file->header().schema_json();
    break;
  }
  return OkStatus();
}

Result<TypedColumns> DescribeTypedColumns(dfs::FileSystem& fs, std::span<const files::ListedFile> listed,
                                          const files::FileOptions& options, bool needs_types) {
  TypedFields all;
  bool has_placeholders = false, has_names = false;
  for (const files::ListedFile& one : listed) {
    TUSK_ASSIGN(auto in, fs.Open(one.status.path));
    if (in->length() == 0) continue;
    const auto file = OpenTypedFile(std::move(in), options);
    Status merged = file.ok() ? MergeTypedFields((*file)->fields(), needs_types, &all) : file.status();
    if (merged.ok() && !(*file)->fields().empty()) ((*file)->has_placeholder_names() ? has_placeholders : has_names) = true;
    if (needs_types && has_placeholders && has_names) {
      merged = Refuse(sqlstate::kDatatypeMismatch, "some of the files name their columns, and others only number them",
                      "Declare the columns in an external table.");
    }
    if (!merged.ok()) return files::WithFileName(one.status.path, merged);
  }
  TypedColumns found{.has_names = has_names && !has_placeholders};
  for (const auto& [name, type] : all) found.columns.push_back({name.GetIdentifierName(), TypeOfEngine(WithoutNullType(type))});
  return found;
}

}  // namespace tusk::sql::engine
