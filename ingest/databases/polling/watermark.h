// Decides from which value of a check column a poll reads.
//
// Values ascend with time, and a row is committed at most `overlap` after it got its value. So if M was the greatest value at some
// moment, all rows up to M are visible to a poll that begins `overlap` later, and the polls after that one can start above M.
// Thread: values and pure functions.
#pragma once

#include <chrono>
#include <deque>
#include <string>
#include <string_view>

namespace tusk::databases::polling {

class Watermark {
 public:
  using TimePoint = std::chrono::steady_clock::time_point;

  Watermark(std::string settled, std::chrono::milliseconds overlap) : settled_(std::move(settled)), overlap_(overlap) {}

  // All rows up to this value have been read. If it is empty, a poll reads all rows.
  const std::string& settled() const { return settled_; }
  // A poll has read all rows above settled(). `greatest` was the greatest value at some time before `ended`, or is empty.
  void OnPolled(TimePoint began, TimePoint ended, std::string greatest);

 private:
  std::string settled_;
  std::chrono::milliseconds overlap_;
  std::deque<std::pair<TimePoint, std::string>> samples_;
};

// Returns a timestamp in the same form that is at least `earlier` before this one, or an empty text if it cannot tell.
std::string EarlierTimestamp(std::string_view timestamp, std::chrono::milliseconds earlier);

}  // namespace tusk::databases::polling
