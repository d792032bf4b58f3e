#include "cluster/logs/log_reader.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "common/base/json_writer.h"
#include "common/observe/daily_log.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/text/json_fields.h"
#include "dfs/protocol/settings.h"

namespace tusk::cluster {
namespace {

constexpr std::streamoff kMaxLogBytes = 128 << 20, kPieceBytes = 256 << 10;

constexpr size_t kLongestMessage = 16 << 10;

// Where the first whole record begins in a piece from the middle of a file, and its time; the piece's end if it has none.
std::pair<size_t, int64_t> FirstRecord(std::string_view piece) {
  for (size_t end = piece.find('\n'); end != std::string_view::npos;) {
    const size_t begin = end + 1;
    end = piece.find('\n', begin);
    if (const auto line = ParseLogLine(piece.substr(begin, end - begin))) return {begin, line->micros};
  }
  return {piece.size(), INT64_MAX};
}

void KeepNewest(size_t most, std::vector<LogLine>* lines) {
  if (lines->size() > most) lines->erase(lines->begin(), lines->end() - static_cast<ptrdiff_t>(most));
}

}  // namespace

bool Wants(const LogQuery& query, const LogLine& line) {
  return line.micros > query.after_micros && kLogLevels.find(line.level) >= kLogLevels.find(query.level) &&
         (query.request.empty() || line.message.find(query.request) != std::string::npos);
}

std::vector<LogLine> ReadLogText(std::string_view text, const LogQuery& query) {
  std::vector<LogLine> lines;
  bool wanted = false;
  while (!text.empty()) {
    const size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (auto parsed = ParseLogLine(line)) {
      wanted = Wants(query, *parsed);
      if (wanted) lines.push_back(*std::move(parsed));
    } else if (wanted && !line.empty()) {
      ++lines.back().more_lines;
      if (lines.back().message.size() < kLongestMessage)
        lines.back().message += "\\n" + std::string(line.substr(0, kLongestMessage));
    }
  }
  KeepNewest(query.most, &lines);
  return lines;
}

// From the end backwards, so that who follows a log, or asks for its last minutes, costs the daemon one piece.
std::vector<LogLine> ReadLog(const std::string& path, const LogQuery& query) {
  std::vector<LogLine> lines;
  std::streamoff budget = kMaxLogBytes;
  bool enough = false;
  for (size_t age = 0; !enough; ++age) {
    std::ifstream file(observe::LogOfAge(path, age), std::ios::binary | std::ios::ate);
    if (!file && age == 0) continue;  // it could not be made, and the daemon writes on into the one before
    if (!file) break;
    std::string cut_off;  // what the later piece had before its first record
    for (std::streamoff end = file.tellg(); end > 0 && !enough; end -= kPieceBytes) {
      const std::streamoff from = std::max<std::streamoff>(0, end - kPieceBytes);
      std::string piece(static_cast<size_t>(end - from), '\0');
      file.seekg(from).read(piece.data(), end - from);
      piece += cut_off;
      const auto [begin, micros] = FirstRecord(piece);
      cut_off = piece.substr(0, std::min<size_t>(begin, kPieceBytes));
      std::vector<LogLine> older = ReadLogText(std::string_view(piece).substr(from == 0 ? 0 : begin), query);
      lines.insert(lines.begin(), std::make_move_iterator(older.begin()), std::make_move_iterator(older.end()));
      budget -= end - from;
      enough = lines.size() >= query.most || micros <= query.after_micros || budget <= 0;
    }
  }
  KeepNewest(query.most, &lines);
  return lines;
}

std::string ToJson(const std::vector<LogLine>& lines) {
  return JsonObject([&](JsonWriter& json) {
    json.Array("records", [&] {
      for (const LogLine& line : lines) {
        json.Object("micros", line.micros, "level", std::string(1, line.level), "component", line.component, "node", line.node,
                    "source", line.source, "message", line.message, "json", line.json, "more_lines", line.more_lines);
      }
    });
  });
}

std::vector<LogLine> ParseLogLines(std::string_view text) {
  const auto document = text::ParseJson(text);
  std::vector<LogLine> lines;
  for (const auto& entry : text::ListOf(text::ObjectOf(&document), "records")) {
    const auto& json = text::ObjectOf(&entry);
    const std::string level = text::TextOf(json, "level");
    lines.push_back({text::WholeOf(json, "micros"), level.empty() ? 'I' : level[0], text::TextOf(json, "component"),
                     text::TextOf(json, "node"), text::TextOf(json, "source"), text::TextOf(json, "message"),
                     text::FlagOf(json, "json"), static_cast<uint32_t>(text::WholeOf(json, "more_lines"))});
  }
  return lines;
}

std::string OwnLogFile(const std::string& role, const config::Config& config) {
  if (const std::string folder = config.Get(observe::kLogDirectory); !folder.empty()) {
    const bool of_a_node = role == "datanode" || role == "tasktracker";
    return folder + "/" + observe::LogFileName(role, of_a_node ? config.Get(dfs::kNodeName) : role);
  }
  std::error_code error;
  const auto file = std::filesystem::read_symlink("/proc/self/fd/2", error);
  return !error && std::filesystem::is_regular_file(file, error) ? file.string() : std::string();
}

}  // namespace tusk::cluster
