// Tables and records as psql lays them out.
#include <algorithm>

#include "sqlgateway/tools/shell/display_text.h"
#include "sqlgateway/tools/shell/postgres_types.h"
#include "sqlgateway/tools/shell/row_format.h"

namespace tusk::sql::shell {
namespace {

// What a column or cell shows in a line of a row: '+' at the right says that it goes on below.
struct Part {
  DisplayLine line;
  bool more = false;
};
Part PartOf(const std::vector<DisplayLine>& lines, size_t number) {
  return number < lines.size() ? Part{lines[number], number + 1 < lines.size()} : Part{};
}
std::string Blanks(size_t width, size_t taken) { return std::string(width > taken ? width - taken : 0, ' '); }

class TableFormat final : public RowFormat {
 public:
  TableFormat(const FormatOptions& options, std::vector<Column> columns) : options_(options), columns_(std::move(columns)) {
    for (const Column& column : columns_) {
      headers_.push_back(DisplayLines(column.name));
      widths_.push_back(MeasureText(column.name).width);
    }
    name_width_ = widths_.empty() ? 0 : *std::max_element(widths_.begin(), widths_.end());
  }

  void Row(std::span<const Cell> cells, std::string* out) override {
    for (size_t i = 0; i < cells.size(); ++i) {
      const std::string_view text = cells[i].value_or(options_.null);
      const DisplaySize size = MeasureText(text);
      widths_[i] = std::max(widths_[i], size.width);
      value_width_ = std::max(value_width_, size.width);
      cells_.push_back({text_.size(), text.size(), size});
      text_.append(text);
    }
    ++rows_;
    if (rows_ - shown_ >= options_.piece_rows || text_.size() >= options_.piece_bytes) WritePiece(out);
  }

  void End(std::string* out) override {
    WritePiece(out);
    const bool records = expanded_ && rows_ > 0;
    if (options_.footers && !options_.tuples_only) {
      for (const std::string& footer : *options_.footers) out->append(footer).push_back('\n');
    } else if (!options_.tuples_only && !records) {
      out->append("(" + std::to_string(rows_) + (rows_ == 1 ? " row)\n" : " rows)\n"));
    }
    out->push_back('\n');
  }

 private:
  struct StoredCell {
    size_t at, size;
    DisplaySize shown;
  };

  size_t TableWidth() const {
    size_t width = widths_.empty() ? 0 : widths_.size() * 3 - 1;
    for (const size_t one : widths_) width += one;
    return width;
  }
  std::string_view TextOf(const StoredCell& cell) const { return std::string_view(text_).substr(cell.at, cell.size); }

  void WritePiece(std::string* out) {
    if (!begun_) {
      begun_ = true;
      expanded_ = options_.expanded == Expanded::kOn ||
                  (options_.expanded == Expanded::kAuto && options_.columns > 0 && TableWidth() > options_.columns);
      if (!options_.tuples_only && !options_.title.empty()) {
        out->append(MeasureText(options_.title).width < TableWidth() && !expanded_
                        ? std::string((TableWidth() - MeasureText(options_.title).width) / 2, ' ')
                        : "");
        out->append(options_.title).push_back('\n');
      }
      if (!expanded_ && !options_.tuples_only) WriteHeader(out);
    }
    const size_t width = columns_.size();
    for (size_t row = 0; row < rows_ - shown_; ++row) {
      const auto cells = std::span(cells_).subspan(row * width, width);
      expanded_ ? WriteRecord(cells, shown_ + row + 1, out) : WriteRow(cells, out);
    }
    shown_ = rows_;
    cells_.clear();
    text_.clear();
  }

  void WriteHeader(std::string* out) const {
    size_t height = 0;
    for (const auto& lines : headers_) height = std::max(height, lines.size());
    for (size_t number = 0; number < height; ++number) {
      for (size_t i = 0; i < headers_.size(); ++i) {
        const Part part = PartOf(headers_[i], number);
        out->append(i > 0 ? "| " : " ").append(Centered(part.line, widths_[i])).push_back(part.more ? '+' : ' ');
      }
      out->push_back('\n');
    }
    for (size_t i = 0; i < widths_.size(); ++i) out->append(i > 0 ? "+" : "").append(widths_[i] + 2, '-');
    out->append(widths_.empty() ? "--\n" : "\n");
  }

  void WriteRow(std::span<const StoredCell> cells, std::string* out) const {
    if (std::all_of(cells.begin(), cells.end(), [](const StoredCell& cell) { return cell.shown.plain; })) {
      for (size_t i = 0; i < cells.size(); ++i) WriteCell(i, TextOf(cells[i]), cells[i].shown.width, false, out);
      if (!cells.empty()) out->push_back('\n');
      return;
    }
    std::vector<std::vector<DisplayLine>> lines;
    size_t height = 1;
    for (const StoredCell& cell : cells) {
      lines.push_back(DisplayLines(TextOf(cell)));
      height = std::max(height, lines.back().size());
    }
    for (size_t number = 0; number < height; ++number) {
      for (size_t i = 0; i < cells.size(); ++i) {
        const Part part = PartOf(lines[i], number);
        WriteCell(i, part.line.text, part.line.width, part.more, out);
      }
      out->push_back('\n');
    }
  }

  void WriteCell(size_t column, std::string_view text, size_t width, bool more, std::string* out) const {
    const bool last = column + 1 == columns_.size(), right = IsNumber(columns_[column].type);
    out->append(column > 0 ? "| " : " ");
    if (right) out->append(Blanks(widths_[column], width));
    out->append(text);
    if (!right && (!last || more)) out->append(Blanks(widths_[column], width));
    if (!last || more) out->push_back(more ? '+' : ' ');
  }

  // "-[ RECORD 1 ]---+-----", or only the line in between.
  std::string RecordLine(size_t number) const {
    std::string line = std::string(name_width_ + 1, '-') + '+' + std::string(value_width_ + 1, '-');
    if (options_.tuples_only) return line;
    const std::string label = "-[ RECORD " + std::to_string(number) + " ]";
    return label + (line.size() > label.size() ? line.substr(label.size()) : "");
  }

  void WriteRecord(std::span<const StoredCell> cells, size_t number, std::string* out) const {
    if (!options_.tuples_only || number > 1) out->append(RecordLine(number)).push_back('\n');
    for (size_t i = 0; i < cells.size(); ++i) {
      const auto values = DisplayLines(TextOf(cells[i]));
      for (size_t line = 0; line < std::max(headers_[i].size(), values.size()); ++line) {
        const Part name = PartOf(headers_[i], line), value = PartOf(values, line);
        out->append(name.line.text).append(Blanks(name_width_, name.line.width)).append(name.more ? "+" : " ").append("|");
        if (line < values.size()) out->append(" ").append(value.line.text);
        if (value.more) out->append(Blanks(value_width_, value.line.width)).append("+");
        out->push_back('\n');
      }
    }
  }

  const FormatOptions options_;
  const std::vector<Column> columns_;
  std::vector<std::vector<DisplayLine>> headers_;
  std::vector<size_t> widths_;  // they only grow, so that the pieces stay one table to the eye
  size_t name_width_ = 0, value_width_ = 0;
  bool begun_ = false, expanded_ = false;
  uint64_t rows_ = 0, shown_ = 0;
  std::vector<StoredCell> cells_;  // of the rows that are not written yet
  std::string text_;
};

}  // namespace

std::unique_ptr<RowFormat> MakeTableFormat(const FormatOptions& options, std::vector<Column> columns) {
  return std::make_unique<TableFormat>(options, std::move(columns));
}

}  // namespace tusk::sql::shell
