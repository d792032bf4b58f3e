#include "sqlgateway/execution/engine/formats/text_export.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include <duckdb/common/file_system.hpp>
#include <duckdb/common/types/column/column_data_collection.hpp>
#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <duckdb/execution/execution_context.hpp>
#include <duckdb/function/copy_function.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/parser/parsed_data/copy_info.hpp>
#include "common/base/json_text.h"
#include "common/compress/format.h"
#include "common/text/ascii.h"
#include "common/text/csv_writer.h"
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/storage/files/export_options.h"

namespace tusk::sql::engine {
namespace {

struct TextExportBind final : duckdb::TableFunctionData {
  files::ExportOptions options;
  std::vector<std::string> names;
  std::vector<types::Type> types;
  duckdb::vector<duckdb::LogicalType> engine_types;

  duckdb::unique_ptr<duckdb::FunctionData> Copy() const override { return duckdb::make_uniq<TextExportBind>(*this); }
  bool Equals(const duckdb::FunctionData& other) const override { return this == &other; }
};

// Writes the values of a column, or of a part of a nested column.
class ExportedColumn {
 public:
  // In JSON, arrays, structs and maps are written part by part. In CSV they have PostgreSQL's text form.
  ExportedColumn(const types::Type& type, const duckdb::LogicalType& actual, bool is_json, const CodecContext& context)
      : type_(type), id_(actual.id()), kind_(ValueKindOf(type)) {
    const auto add_part = [&](const duckdb::LogicalType& part) { parts_.emplace_back(TypeOfEngine(part), part, true, context); };
    if (is_json && id_ == duckdb::LogicalTypeId::LIST) {
      const duckdb::LogicalType& child = duckdb::ListType::GetChildType(actual);
      const bool is_element = type.is_array() && child.id() != duckdb::LogicalTypeId::LIST;
      parts_.emplace_back(is_element ? types::ElementOf(type) : TypeOfEngine(child), child, true, context);
    } else if (is_json && id_ == duckdb::LogicalTypeId::MAP) {
      parts_.emplace_back(TypeOfEngine(duckdb::MapType::KeyType(actual)), duckdb::MapType::KeyType(actual), false, context);
      add_part(duckdb::MapType::ValueType(actual));
    } else if (is_json && id_ == duckdb::LogicalTypeId::STRUCT) {
      for (const auto& [name, field] : duckdb::StructType::GetChildTypes(actual)) {
        keys_.push_back(QuoteJson(name.GetIdentifierName()) + ":");
        add_part(field);
      }
    } else {
      output_ = MakeOutputCodec(type, actual, context);
    }
  }

  void Take(const CodecContext& context, duckdb::Vector& values, size_t count) {
    if (parts_.empty()) {
      values_.emplace(output_.Prepare(context, values, count));
      return;
    }
    FlattenAllLevels(values);
    values_.emplace(duckdb::Vector::Ref(values));
    const bool is_struct = id_ == duckdb::LogicalTypeId::STRUCT;
    duckdb::Vector& entries = is_struct ? values : duckdb::ListVector::GetChildMutable(values);
    if (!is_struct) count = duckdb::ListVector::GetListSize(values);
    for (size_t i = 0; i < parts_.size(); ++i)
      parts_[i].Take(context, id_ == duckdb::LogicalTypeId::LIST ? entries : duckdb::StructVector::GetEntries(entries)[i], count);
  }

  bool IsNull(size_t row) const { return duckdb::FlatVector::IsNull(*values_, row); }
  bool can_be_formula() const { return kind_ != text::ValueKind::kNumber; }

  std::string_view Text(size_t row) {
    const ValueIn value(*values_, row);
    // Few programs other than PostgreSQL read t and f.
    if (id_ == duckdb::LogicalTypeId::BOOLEAN) return value.Get<bool>() ? "true" : "false";
    text_.clear();
    output_.codec->Output(value, &text_);
    return text_;
  }

  void AppendJson(size_t row, std::string* out) {
    if (IsNull(row)) {
      *out += "null";
    } else if (parts_.empty()) {
      AppendJsonScalar(Text(row), out);
    } else if (id_ == duckdb::LogicalTypeId::STRUCT) {
      for (size_t i = 0; i < parts_.size(); ++i) parts_[i].AppendJson(row, &out->append(i == 0 ? "{" : ",").append(keys_[i]));
      *out += '}';
    } else {
      AppendJsonEntries(ValueIn(*values_, row).Get<duckdb::list_entry_t>(), out);
    }
  }

 private:
  void AppendJsonScalar(std::string_view value, std::string* out) const {
    if (type_.Is(types::oid::kJson) || type_.Is(types::oid::kJsonb)) {
      // A line ending can only stand between the tokens of the value.
      std::ranges::replace_copy_if(
          value, std::back_inserter(*out), [](char c) { return c == '\n' || c == '\r'; }, ' ');
    } else if (id_ == duckdb::LogicalTypeId::BOOLEAN || (kind_ == text::ValueKind::kNumber && text::IsDigit(value.back()))) {
      out->append(value);
    } else {
      AppendQuotedJson(value, out);
    }
  }

  void AppendJsonEntries(duckdb::list_entry_t entries, std::string* out) {
    const bool is_map = id_ == duckdb::LogicalTypeId::MAP;
    *out += is_map ? '{' : '[';
    for (size_t row = entries.offset; row < entries.offset + entries.length; ++row) {
      if (row > entries.offset) *out += ',';
      if (is_map) {
        AppendQuotedJson(parts_[0].Text(row), out);
        *out += ':';
      }
      parts_.back().AppendJson(row, out);
    }
    *out += is_map ? '}' : ']';
  }

  types::Type type_;
  duckdb::LogicalTypeId id_;
  text::ValueKind kind_;
  OutputCodec output_;
  std::vector<ExportedColumn> parts_;
  std::vector<std::string> keys_;
  std::optional<duckdb::Vector> values_;
  std::string text_;
};

void AppendExportedField(std::string_view value, bool can_be_formula, bool forces_quotes, const files::ExportOptions& options,
                         std::string* out) {
  std::string escaped;
  if (options.escape_formulas && can_be_formula && text::LooksLikeFormula(value))
    value = escaped.append(1, text::kFormulaEscape).append(value);
  if (text::AppendCsvField(value, options.dialect, options.null, forces_quotes || !escaped.empty(), out)) return;
  Raise(sqlstate::kBadCopyFormat, "the value " + text::QuoteValue(value) + " could not be read back from a file without quotes",
        "Set QUOTE, or ESCAPE and a NULL text that no value has.");
}

// Turns chunks into lines, in one thread.
class TextLineWriter final : public duckdb::LocalFunctionData {
 public:
  TextLineWriter(duckdb::ClientContext& client, const TextExportBind& bind) : bind_(bind), session_(&client) {
    const auto& quoted = bind.options.force_quote;
    for (size_t i = 0; i < bind.types.size(); ++i) {
      const bool has_times =
          ValueKindOf(types::ElementOf(bind.types[i])) == text::ValueKind::kDate || bind.types[i].oid == types::oid::kInterval;
      columns_.emplace_back(bind.types[i], bind.engine_types[i], is_json(), has_times ? default_settings_ : session_);
      keys_.push_back((i == 0 ? "{" : ",") + QuoteJson(bind.names[i]) + ":");
      is_quoted_.push_back(std::ranges::count(quoted, bind.names[i]) + std::ranges::count(quoted, "*") > 0);
    }
  }

  void Append(duckdb::DataChunk& chunk, std::string* out) {
    for (size_t i = 0; i < columns_.size(); ++i) columns_[i].Take(session_, chunk.data[i], chunk.size());
    for (size_t row = 0; row < chunk.size(); ++row) is_json() ? AppendObject(row, out) : AppendRecord(row, out);
  }

 private:
  bool is_json() const { return bind_.options.format == files::FileFormat::kJson; }

  void AppendObject(size_t row, std::string* out) {
    for (size_t i = 0; i < columns_.size(); ++i) columns_[i].AppendJson(row, &out->append(keys_[i]));
    *out += "}\n";
  }

  void AppendRecord(size_t row, std::string* out) {
    for (size_t i = 0; i < columns_.size(); ++i) {
      if (i > 0) *out += bind_.options.dialect.delimiter;
      if (columns_[i].IsNull(row)) {
        *out += bind_.options.null;
      } else {
        AppendExportedField(columns_[i].Text(row), columns_[i].can_be_formula(), is_quoted_[i], bind_.options, out);
      }
    }
    *out += '\n';
  }

  const TextExportBind& bind_;
  const CodecContext session_, default_settings_{nullptr};
  std::vector<ExportedColumn> columns_;
  std::vector<std::string> keys_;
  std::vector<bool> is_quoted_;
};

struct ExportedLines final : duckdb::PreparedBatchData {
  std::string text;
  size_t rows = 0;
};

class ExportedFile final : public duckdb::GlobalFunctionData {
 public:
  ExportedFile(duckdb::ClientContext& client, const TextExportBind& bind, const std::string& path)
      : file_(duckdb::FileSystem::GetFileSystem(client).OpenFile(
            path, duckdb::FileFlags::FILE_FLAGS_WRITE | duckdb::FileFlags::FILE_FLAGS_FILE_CREATE_NEW)) {
    const files::ExportOptions& options = bind.options;
    if (const compress::Format* const compression = compress::FormatNamed(options.compression)) encoder_ = compression->encoder();
    if (options.format != files::FileFormat::kCsv || !options.header) return;
    std::string header;
    for (size_t i = 0; i < bind.names.size(); ++i) {
      AppendExportedField(bind.names[i], true, false, options, &header);
      header += i + 1 < bind.names.size() ? options.dialect.delimiter : '\n';
    }
    Write(header, 0);
  }

  void Write(std::string_view lines, size_t rows) {
    const std::lock_guard lock(mutex_);
    rows_ += rows;
    const auto bytes = std::as_bytes(std::span(lines));
    RaiseIfError(encoder_ ? encoder_->Write(bytes, sink_) : sink_(bytes));
  }

  void Close() {
    if (encoder_) RaiseIfError(encoder_->Finish(sink_));
    file_->Close();
    if (statistics_ == nullptr) return;
    statistics_->row_count = rows_;
    statistics_->file_size_bytes = bytes_;
  }

  void ReportTo(duckdb::CopyFunctionFileStatistics* statistics) { statistics_ = statistics; }

 private:
  std::mutex mutex_;
  const duckdb::unique_ptr<duckdb::FileHandle> file_;
  std::unique_ptr<compress::Encoder> encoder_;
  uint64_t rows_ = 0, bytes_ = 0;
  duckdb::CopyFunctionFileStatistics* statistics_ = nullptr;
  const compress::Encoder::Sink sink_ = [this](std::span<const std::byte> bytes) {
    file_->Write(const_cast<std::byte*>(bytes.data()), bytes.size());  // NOLINT(cppcoreguidelines-pro-type-const-cast)
    bytes_ += bytes.size();
    return OkStatus();
  };
};

std::vector<std::string> TextsOfCopyOption(const duckdb::CopyInfo& info, const char* name) {
  std::vector<std::string> texts;
  if (const auto found = info.options.find(duckdb::Identifier(name)); found != info.options.end()) {
    for (const duckdb::Value& value : found->second) texts.push_back(value.ToString());
  }
  return texts;
}

duckdb::unique_ptr<duckdb::FunctionData> BindTextExport(duckdb::ClientContext& /*client*/, duckdb::CopyFunctionBindInput& input,
                                                        const duckdb::vector<duckdb::Identifier>& names,
                                                        const duckdb::vector<duckdb::LogicalType>& types) {
  auto bind = duckdb::make_uniq<TextExportBind>();
  const std::vector<std::string> words = TextsOfCopyOption(input.info, "tusk_options");
  files::OptionList options;
  for (size_t i = 0; i + 1 < words.size(); i += 2) options.emplace_back(words[i], words[i + 1]);
  bind->options = ValueOrRaise(files::ParseExportOptions(options, ""));
  input.file_extension = files::ExtensionOf(bind->options);
  const std::vector<std::string> type_texts = TextsOfCopyOption(input.info, "tusk_types");
  bind->engine_types = types;
  for (size_t i = 0; i < types.size(); ++i) {
    bind->names.push_back(names[i].GetIdentifierName());
    bind->types.push_back(types::ParseTypeText(i < type_texts.size() ? type_texts[i] : "").value_or(TypeOfEngine(types[i])));
  }
  return bind;
}

duckdb::unique_ptr<duckdb::PreparedBatchData> PrepareTextBatch(duckdb::ClientContext& client, duckdb::FunctionData& bind,
                                                               duckdb::GlobalFunctionData& /*file*/,
                                                               duckdb::unique_ptr<duckdb::ColumnDataCollection> rows) {
  TextLineWriter writer(client, bind.Cast<TextExportBind>());
  auto lines = duckdb::make_uniq<ExportedLines>();
  for (duckdb::DataChunk& chunk : rows->Chunks()) writer.Append(chunk, &lines->text);
  lines->rows = rows->Count();
  return lines;
}

}  // namespace

void AddTextExport(duckdb::DatabaseInstance& database) {
  using Bind = duckdb::FunctionData;
  using File = duckdb::GlobalFunctionData;
  using Local = duckdb::LocalFunctionData;
  duckdb::CopyFunction function(duckdb::Identifier("tusk_text"));
  function.copy_to_bind = BindTextExport;
  function.copy_to_initialize_global = [](duckdb::ClientContext& client, Bind& bind,
                                          const std::string& path) -> duckdb::unique_ptr<File> {
    return duckdb::make_uniq<ExportedFile>(client, bind.Cast<TextExportBind>(), path);
  };
  function.copy_to_initialize_local = [](duckdb::ExecutionContext& context, Bind& bind) -> duckdb::unique_ptr<Local> {
    return duckdb::make_uniq<TextLineWriter>(context.client, bind.Cast<TextExportBind>());
  };
  function.copy_to_get_written_statistics = [](duckdb::ClientContext&, Bind&, File& file,
                                               duckdb::CopyFunctionFileStatistics& statistics) {
    file.Cast<ExportedFile>().ReportTo(&statistics);
  };
  function.copy_to_sink = [](duckdb::ExecutionContext&, Bind&, File& file, Local& writer, duckdb::DataChunk& chunk) {
    std::string lines;
    writer.Cast<TextLineWriter>().Append(chunk, &lines);
    file.Cast<ExportedFile>().Write(lines, chunk.size());
  };
  function.copy_to_combine = [](duckdb::ExecutionContext&, Bind&, File&, Local&) {};
  function.copy_to_finalize = [](duckdb::ClientContext&, Bind&, File& file) { file.Cast<ExportedFile>().Close(); };
  function.execution_mode = [](bool keeps_order, bool has_batch_index) {
    using enum duckdb::CopyFunctionExecutionMode;
    return !keeps_order ? PARALLEL_COPY_TO_FILE : has_batch_index ? BATCH_COPY_TO_FILE : REGULAR_COPY_TO_FILE;
  };
  function.prepare_batch = PrepareTextBatch;
  function.flush_batch = [](duckdb::ClientContext&, Bind&, File& file, duckdb::PreparedBatchData& batch) {
    file.Cast<ExportedFile>().Write(batch.Cast<ExportedLines>().text, batch.Cast<ExportedLines>().rows);
  };
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(function));
}

}  // namespace tusk::sql::engine
