#include "sqlgateway/tools/shell/row_format.h"

#include <functional>

namespace tusk::sql::shell {
namespace {

// A line a row, or a line a value.
class DelimitedFormat final : public RowFormat {
 public:
  DelimitedFormat(const FormatOptions& options, std::vector<Column> columns)
      : options_(options),
        columns_(std::move(columns)),
        csv_(options.format == Format::kCsv),
        expanded_(options.expanded == Expanded::kOn),
        separator_(csv_ ? "," : options.separator) {}

  void Row(std::span<const Cell> cells, std::string* out) override {
    if (rows_++ == 0) Begin(out);
    if (expanded_ && !csv_ && rows_ > 1) out->push_back('\n');
    for (size_t i = 0; i < cells.size(); ++i) {
      if (expanded_) {
        Value(columns_[i].name, out);
        out->append(separator_);
      } else if (i > 0) {
        out->append(separator_);
      }
      cells[i] ? Value(*cells[i], out) : static_cast<void>(out->append(options_.null));
      if (expanded_) out->push_back('\n');
    }
    if (!expanded_) out->push_back('\n');
  }

  void End(std::string* out) override {
    if (rows_ == 0) Begin(out);
    if (csv_ || options_.tuples_only) return;
    if (options_.footers) {
      for (const std::string& footer : *options_.footers) out->append(footer).push_back('\n');
    } else if (!expanded_) {
      out->append("(" + std::to_string(rows_) + (rows_ == 1 ? " row)\n" : " rows)\n"));
    }
  }

 private:
  void Begin(std::string* out) {
    if (options_.tuples_only || expanded_) return;
    if (!csv_ && !options_.title.empty()) out->append(options_.title).push_back('\n');
    for (size_t i = 0; i < columns_.size(); ++i) {
      if (i > 0) out->append(separator_);
      Value(columns_[i].name, out);
    }
    out->push_back('\n');
  }

  void Value(std::string_view text, std::string* out) const {
    // "\." alone on a line would end the data for COPY.
    if (!csv_ || (text.find_first_of(",\"\r\n") == std::string_view::npos && text != "\\.")) {
      out->append(text);
      return;
    }
    out->push_back('"');
    for (const char c : text) {
      if (c == '"') out->push_back('"');
      out->push_back(c);
    }
    out->push_back('"');
  }

  const FormatOptions options_;
  const std::vector<Column> columns_;
  const bool csv_, expanded_;
  const std::string separator_;
  uint64_t rows_ = 0;
};

}  // namespace

std::unique_ptr<RowFormat> MakeRowFormat(const FormatOptions& options, std::vector<Column> columns) {
  if (options.format == Format::kAligned) return MakeTableFormat(options, std::move(columns));
  if (options.format == Format::kJson) return MakeJsonFormat(std::move(columns));
  return std::make_unique<DelimitedFormat>(options, std::move(columns));
}

}  // namespace tusk::sql::shell
