// Small pieces that the job pages are written with. Everything that comes from jobs passes through http::EscapeHtml here or at
// its caller.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "mapreduce/history/record.h"

namespace tusk::mr::jobtracker {

std::string DurationText(int64_t millis);
// A picture of a share from 0 to 1, with words for those who do not see it; empty: it is only there for the eye.
std::string ShareBar(const std::string& label, double share);
// "good", "warn" or "bad" around the word.
std::string OutcomeHtml(history::Outcome outcome);
// "12.34%" of the whole.
std::string PercentOf(double part, double whole);
// It belongs inside an element of the class console-only.
std::string KillButton(const history::JobSummary& job);

}  // namespace tusk::mr::jobtracker
