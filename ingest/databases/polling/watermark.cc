#include "ingest/databases/polling/watermark.h"

#include <array>
#include <charconv>

#include "common/text/calendar.h"

namespace tusk::databases::polling {

void Watermark::OnPolled(TimePoint began, TimePoint ended, std::string greatest) {
  for (; !samples_.empty() && samples_.front().first + overlap_ <= began; samples_.pop_front())
    settled_ = samples_.front().second;
  if (greatest.empty() || greatest == (samples_.empty() ? settled_ : samples_.back().second)) return;
  samples_.emplace_back(ended, std::move(greatest));
}

std::string EarlierTimestamp(std::string_view timestamp, std::chrono::milliseconds earlier) {
  constexpr std::string_view kForm = "2026-01-02 03:04:05";
  if (timestamp.size() < kForm.size() || timestamp.ends_with("BC")) return "";
  std::array<int64_t, 6> fields{};
  for (size_t i = 0; i < fields.size(); ++i) {
    const char* const end = timestamp.data() + 4 + 3 * i;
    if (std::from_chars(i == 0 ? timestamp.data() : end - 2, end, fields[i]).ptr != end) return "";
  }
  const auto days = text::DaysFromCivil(fields[0], fields[1], fields[2]);
  const auto micros = text::MicrosOfDay(fields[3], fields[4], fields[5], 0);
  if (!days || !micros || timestamp[4] != '-' || fields[0] < 1000) return "";
  const std::string text = text::FormatDatetime(*days * text::kDayMicros + *micros - earlier.count() * 1000, ' ');
  return text.substr(0, kForm.size()) + (timestamp.ends_with("+00") ? "+00" : "");
}

}  // namespace tusk::databases::polling
