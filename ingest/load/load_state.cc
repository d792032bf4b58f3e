#include "ingest/load/load_state.h"

#include <algorithm>

namespace tusk::sql::load {
namespace {

constexpr std::string_view kStateMark = "tusk ingest load 1";
constexpr std::string_view kPhaseNames[] = {"writing", "committing", "done"};

}  // namespace

std::string EncodeLoadState(const LoadState& state) {
  return std::string(kStateMark) + "\n" + state.identity + "\n" + state.stream + "\n" +
         std::string(kPhaseNames[static_cast<size_t>(state.phase)]) + "\n";
}

Result<LoadState> DecodeLoadState(std::string_view text) {
  const Status other = Corruption("it is not the state of a load");
  std::string_view lines[4];
  for (std::string_view& line : lines) {
    const size_t end = text.find('\n');
    if (end == text.npos) return other;
    line = text.substr(0, end);
    text.remove_prefix(end + 1);
  }
  const auto* const phase = std::ranges::find(kPhaseNames, lines[3]);
  if (lines[0] != kStateMark || phase == std::end(kPhaseNames) || !text.empty()) return other;
  return LoadState{std::string(lines[1]), std::string(lines[2]), static_cast<LoadState::Phase>(phase - kPhaseNames)};
}

}  // namespace tusk::sql::load
