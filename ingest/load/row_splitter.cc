#include "ingest/load/row_splitter.h"

#include "common/base/try.h"
#include "common/text/csv_report.h"

namespace tusk::sql::load {
namespace {

constexpr std::string_view kWhite = " \t\r\n";

Status RowTooLong() {
  return InvalidArgument("the row has more than " + std::to_string(kMaxRowBytes) + " bytes, or a quote is not closed");
}

}  // namespace

void RowSplitter::Append(std::string_view text, bool last) {
  text_.erase(0, std::exchange(at_, 0));
  text_ += text;
  is_whole_ = last;
}

Result<std::optional<std::string_view>> RowSplitter::Next() {
  if (!is_sniffed_ && (is_whole_ || text_.size() > sniff_bytes_)) TUSK_TRY(Sniff());
  while (is_sniffed_ && at_ < text_.size()) {
    line_ = next_line_;
    std::string_view row;
    TUSK_ASSIGN(const bool taken, csv_ ? TakeCsvRow(&row) : TakeLine(&row));
    if ((taken ? row : rest()).size() > kMaxRowBytes) return RowTooLong();
    if (!taken) break;
    if (!row.empty()) return std::optional(row);
  }
  return std::optional<std::string_view>();
}

Status RowSplitter::Sniff() {
  is_sniffed_ = true;
  const std::string_view head = text::SampleOf(text_, sniff_bytes_);
  const size_t first = head.find_first_not_of(kWhite);
  const bool is_empty = first == head.npos;
  if (options_.format == "csv" ? is_empty && head.size() == text_.size()
                               : !options_.format.empty() || is_empty || head[first] == '{')
    return OkStatus();
  TUSK_ASSIGN(csv_, MapCsvToTable(head, table_, options_));
  Pass(csv_->layout.data_offset);
  return OkStatus();
}

Result<bool> RowSplitter::TakeLine(std::string_view* row) {
  const size_t end = rest().find('\n');
  if (end == std::string::npos && !is_whole_) return false;
  const std::string_view line = rest().substr(0, end);
  *row = line.substr(0, line.find_last_not_of(kWhite) + 1);
  at_ += line.size() + (end != std::string::npos);
  ++next_line_;
  return true;
}

Result<bool> RowSplitter::TakeCsvRow(std::string_view* row) {
  cells_.clear();
  const text::CsvParse cut = csv_->layout.Parse(rest(), &cells_);
  if (cut.bytes == rest().size() && !is_whole_) return false;  // also a CR may go on
  if (!cut.ok()) return InvalidArgument(cut.error());
  const text::CsvLayout& layout = csv_->layout;
  bool is_data = !layout.IsSkipped(cells_);
  if (is_data && layout.IsDoubtfulEmptyRow(cells_))
    return InvalidArgument("all fields of the row are empty; say --empty-rows skip, or --empty-rows keep for a row of NULLs");
  size_t bytes = cut.bytes;
  const bool may_be_footer =
      is_data && layout.doubts_totals && rest().size() - bytes <= text::kMaxNoteBytes && text::IsLabeledAsTotal(cells_);
  if (may_be_footer && !is_whole_) return false;
  if (may_be_footer && text::HasOnlyNotes(rest().substr(bytes), layout)) {
    if (options_.totals.empty())
      return InvalidArgument(
          "the last row looks like the totals of the others; say --totals skip, which also leaves out any notes below it, or "
          "--totals keep");
    is_data = false;
    bytes = rest().size();
  }
  json_.clear();
  if (is_data) TUSK_TRY(AppendAsJson(*csv_, cells_, &json_));
  *row = json_;
  Pass(bytes);
  return true;
}

void RowSplitter::Pass(size_t bytes) {
  for (const size_t end = at_ + bytes; at_ < end; ++at_)
    next_line_ += text_[at_] == '\n' || (text_[at_] == '\r' && text_[at_ + 1] != '\n');
}

}  // namespace tusk::sql::load
