#include "ingest/collect/settings.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>

#include "common/base/nearest.h"
#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/encoding.h"
#include "ingest/client/ingest_client.h"

namespace tusk::collect {
namespace {

// Records are cut at line feeds before they are decoded.
Status CheckLineEncoding(const std::string& encoding) {
  constexpr std::string_view kProbe = "a,\"b\"\n";
  TUSK_ASSIGN(text::TextDecoder decoder, text::TextDecoder::Make(encoding));
  std::string decoded;
  if (!encoding.empty() && decoder.Decode(kProbe, /*last=*/true, &decoded).ok() && decoded == kProbe) return OkStatus();
  return InvalidArgument("wants an encoding that contains ASCII, such as \"windows-1250\"; UTF-16 is recognized without it");
}

using config::TomlEntry;

constexpr std::string_view kTimeLetters = "YmdHM";
constexpr std::string_view kFlowPrefix = "flows.";
constexpr uint16_t kSyslogPort = 514;

Result<std::string> TextOf(const TomlEntry& entry) {
  if (entry.type == TomlEntry::Type::kString && !entry.text.empty()) return entry.text;
  return InvalidArgument("wants a text in quotes, not " +
                         (entry.type == TomlEntry::Type::kString ? "an empty one" : entry.type_name));
}

Result<std::vector<std::string>> TextsOf(const TomlEntry& entry) {
  if (entry.texts) return *entry.texts;
  if (entry.type == TomlEntry::Type::kString) return std::vector{entry.text};
  return InvalidArgument("wants a text or a list of texts, not " + entry.type_name);
}

Result<bool> TruthOf(const TomlEntry& entry) {
  if (entry.type == TomlEntry::Type::kBool) return entry.boolean;
  return InvalidArgument("wants true or false, not " + entry.type_name);
}

Result<uint64_t> BytesOf(const TomlEntry& entry) {
  TUSK_ASSIGN(const std::string text, entry.type == TomlEntry::Type::kInteger ? std::to_string(entry.integer) : TextOf(entry));
  TUSK_ASSIGN(const uint64_t bytes, ParseBytes(text));
  if (bytes == 0) return InvalidArgument("wants more than 0 bytes");
  return bytes;
}

Result<std::string> TargetOf(const TomlEntry& entry, const dfs::ClusterNames& cluster) {
  TUSK_ASSIGN(const std::string written, TextOf(entry));
  TUSK_ASSIGN(std::string to, dfs::PathInCluster(cluster, written));
  if (!to.starts_with('/')) return InvalidArgument("wants a folder of the DFS from its root, such as /logs/web, not " + to);
  for (size_t at = to.find('%'); at != to.npos; at = to.find('%', at + 2)) {
    if (kTimeLetters.find(to[at + 1]) == to.npos) return InvalidArgument("knows %Y, %m, %d, %H and %M, not " + to.substr(at, 2));
  }
  while (to.ends_with('/')) to.pop_back();
  return to;
}

Status Unknown(const std::string& key, const std::vector<std::string>& known) {
  std::string all;
  for (const std::string& name : known) all += (all.empty() ? "" : ", ") + name;
  const auto nearest = Nearest(key, known);
  return InvalidArgument("is no setting; " + (nearest ? "did you mean " + *nearest + "?" : "there are " + all));
}

bool FormatHasField(Format format, const std::string& name) {
  std::string fields = " unparsed error ";
  if (format == Format::kMultiline) fields += "message ";
  if (format == Format::kCri || format == Format::kDocker) fields += "time stream message partial ";
  if (format == Format::kSyslog) fields += "time facility severity host app pid message_id data message ";
  if (format == Format::kAccessLog) fields += "time client user method path protocol status bytes referer user_agent vhost more ";
  return fields.find(" " + name + " ") != fields.npos;
}

class SettingsParser {
 public:
  SettingsParser(const std::string& path, const dfs::ClusterNames& cluster) : path_(path), cluster_(cluster) {}

  Result<Settings> Parse(const std::vector<TomlEntry>& entries) {
    for (const TomlEntry& entry : entries) {
      const Status taken = entry.name.starts_with(kFlowPrefix) ? TakeOfFlow(entry) : TakeOfAll(entry);
      if (!taken.ok()) return InvalidArgument(Place(entry.line) + entry.name + ": " + taken.message());
    }
    if (settings_.spool.empty()) return InvalidArgument(path_ + " has no spool; begin it with spool = \"/var/lib/tusk/collect\"");
    for (auto& [name, draft] : flows_) {
      if (const Status whole = Complete(&draft); !whole.ok()) {
        return InvalidArgument(Place(draft.line) + "the flow " + name + " " + whole.message());
      }
      settings_.flows.push_back(std::move(draft.flow));
    }
    if (flows_.empty()) return InvalidArgument(path_ + " has no flow; add a section [flows.NAME] with `files` and `to`");
    if (std::ranges::count(settings_.flows, FlowSettings::Source::kStandardInput, &FlowSettings::source) > 1) {
      return InvalidArgument(path_ + " has several flows that read the standard input; keep one");
    }
    return std::move(settings_);
  }

 private:
  struct Draft {
    FlowSettings flow;
    int line = 0;
    std::vector<FlowSettings::Source> sources;
    std::optional<Format> format;
    bool has_target = false;
  };

  std::string Place(int line) const { return path_ + ":" + std::to_string(line) + ": "; }
  std::string Local(const std::string& path) const { return std::filesystem::path(path_).parent_path() / path; }

  Status TakeOfAll(const TomlEntry& entry) {
    if (entry.name != "spool" && entry.name != "http") return Unknown(entry.name, {"spool", "http", "[flows.NAME]"});
    TUSK_ASSIGN(const std::string text, TextOf(entry));
    if (entry.name == "spool") {
      settings_.spool = Local(text);
    } else {
      TUSK_ASSIGN(settings_.http, net::ParseEndpoint(text));
    }
    return OkStatus();
  }

  Status TakeOfFlow(const TomlEntry& entry) {
    const size_t dot = entry.name.rfind('.');
    const std::string name = dot < kFlowPrefix.size() ? "" : entry.name.substr(kFlowPrefix.size(), dot - kFlowPrefix.size());
    const auto fits_file_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-'; };
    if (name.empty() || !std::ranges::all_of(name, fits_file_name)) {
      return InvalidArgument("belongs into a section [flows.NAME], whose name has letters, digits, _ and -");
    }
    Draft& draft = flows_[name];
    draft.flow.name = name;
    if (draft.line == 0) draft.line = entry.line;
    return TakeKey(entry.name.substr(dot + 1), entry, &draft);
  }

  Status TakeKey(const std::string& key, const TomlEntry& entry, Draft* draft) const {
    using enum FlowSettings::Source;
    FlowSettings& flow = draft->flow;
    if (key == "files") {
      TUSK_ASSIGN(flow.files, TextsOf(entry));
      if (flow.files.empty() || std::ranges::count(flow.files, "") > 0) return InvalidArgument("wants names of files or folders");
      for (std::string& pattern : flow.files) pattern = Local(pattern);
      draft->sources.push_back(kFiles);
    } else if (key == "archive_dirs") {
      TUSK_ASSIGN(flow.archive_dirs, TextsOf(entry));
      for (std::string& directory : flow.archive_dirs) {
        if (directory.empty() || directory.find_first_of("*?") != directory.npos)
          return InvalidArgument("wants names of directories, not patterns");
        directory = Local(directory);
      }
    } else if (key == "journal") {
      TUSK_ASSIGN(flow.journal, TextsOf(entry));
      draft->sources.push_back(kJournal);
    } else if (key == "syslog") {
      TUSK_ASSIGN(const std::string address, TextOf(entry));
      TUSK_ASSIGN(flow.syslog, net::ParseEndpoint(address, kSyslogPort));
      draft->sources.push_back(kSyslog);
    } else if (key == "stdin") {
      TUSK_ASSIGN(const bool wanted, TruthOf(entry));
      if (wanted) draft->sources.push_back(kStandardInput);
    } else if (key == "whole_files") {
      TUSK_ASSIGN(flow.whole_files, TruthOf(entry));
    } else if (key == "format") {
      TUSK_ASSIGN(const std::string name, TextOf(entry));
      TUSK_ASSIGN(draft->format, FormatNamed(name));
    } else if (key == "columns") {
      TUSK_ASSIGN(const std::vector<std::string> columns, TextsOf(entry));
      if (columns.size() > kMaxFields) return InvalidArgument("wants at most " + std::to_string(kMaxFields) + " names");
      for (const std::string& column : columns) AddUniqueName(column, &flow.columns);
    } else if (key == "record_start") {
      TUSK_ASSIGN(const std::string pattern, TextOf(entry));
      TUSK_ASSIGN(flow.record_start, MatchRecordStart(pattern));
    } else if (key == "file_field") {
      TUSK_ASSIGN(flow.file_field, TextOf(entry));
    } else if (key == "host_field") {
      TUSK_ASSIGN(flow.host_field, TextOf(entry));
    } else if (key == "encoding") {
      TUSK_ASSIGN(flow.encoding, TextOf(entry));
      TUSK_TRY(CheckLineEncoding(flow.encoding));
    } else if (key == "decimal") {
      TUSK_ASSIGN(const std::string mark, TextOf(entry));
      if (mark != "point" && mark != "comma") return InvalidArgument(R"(wants "point" or "comma")");
      flow.spelling.decimal_mark = mark == "point" ? text::DecimalMark::kPoint : text::DecimalMark::kComma;
    } else if (key == "dates") {
      TUSK_ASSIGN(const std::string order, TextOf(entry));
      if (order != "dmy" && order != "mdy") return InvalidArgument(R"(wants "dmy" or "mdy")");
      flow.spelling.date_order = order == "dmy" ? text::DateOrder::kDayFirst : text::DateOrder::kMonthFirst;
    } else if (key == "to") {
      TUSK_ASSIGN(flow.to, TargetOf(entry, cluster_));
      draft->has_target = true;
    } else if (key == "table") {
      TUSK_ASSIGN(flow.table, TextOf(entry));
      TUSK_TRY(sql::PathOfTable(flow.table).status());
    } else if (key == "ignore_unknown_fields") {
      TUSK_ASSIGN(flow.ignore_unknown_fields, TruthOf(entry));
    } else if (key == "roll_bytes") {
      TUSK_ASSIGN(flow.roll_bytes, BytesOf(entry));
    } else if (key == "roll_interval") {
      TUSK_ASSIGN(const std::string text, TextOf(entry));
      TUSK_ASSIGN(flow.roll_interval, ParseDuration(text));
    } else if (key == "spool_bytes") {
      TUSK_ASSIGN(flow.spool_bytes, BytesOf(entry));
    } else {
      return Unknown(
          key, {"files",       "journal",      "syslog",     "stdin",      "whole_files",           "format",     "columns",
                "decimal",     "dates",        "to",         "table",      "ignore_unknown_fields", "roll_bytes", "roll_interval",
                "spool_bytes", "record_start", "file_field", "host_field", "archive_dirs",          "encoding"});
    }
    return OkStatus();
  }

  static Status Complete(Draft* draft) {
    using enum FlowSettings::Source;
    FlowSettings& flow = draft->flow;
    if (draft->sources.size() != 1) return InvalidArgument("needs just one of files, journal, syslog and stdin");
    if (!draft->has_target && flow.table.empty())
      return InvalidArgument("needs a folder of the DFS, to = \"/logs/" + flow.name + "\", or a table = \"SCHEMA.TABLE\"");
    if (draft->has_target && !flow.table.empty()) return InvalidArgument("has both `to` and `table`; keep one");
    if (flow.ignore_unknown_fields && flow.table.empty()) return InvalidArgument("has ignore_unknown_fields, but no table");
    flow.source = draft->sources[0];
    flow.format = draft->format.value_or(flow.source == kJournal  ? Format::kJson
                                         : flow.source == kSyslog ? Format::kSyslog
                                                                  : Format::kLines);
    if (flow.source == kJournal && flow.format != Format::kJson)
      return InvalidArgument("reads the journal, whose format is json");
    if (!flow.columns.empty() && flow.format != Format::kCsv) return InvalidArgument("has columns, which need format = \"csv\"");
    if (flow.spelling != text::Spelling{} && (flow.format != Format::kCsv || flow.table.empty()))
      return InvalidArgument("has decimal or dates, which need format = \"csv\" and a table");
    if (flow.record_start && flow.format != Format::kMultiline)
      return InvalidArgument("has record_start, which needs format = \"multiline\"");
    if (JoinsLines(flow.format) && flow.source != kFiles) return InvalidArgument("has a format that needs `files` as its source");
    if ((!flow.file_field.empty() || !flow.host_field.empty()) && (flow.source != kFiles || flow.format == Format::kLines))
      return InvalidArgument("has file_field or host_field, which need `files` and a format with fields, such as multiline");
    for (const std::string* name : {&flow.file_field, &flow.host_field}) {
      if (!name->empty() && (flow.file_field == flow.host_field || FormatHasField(flow.format, *name)))
        return InvalidArgument("would have the field " + *name + " twice; choose another name for file_field or host_field");
    }
    if (!flow.archive_dirs.empty() && flow.source != kFiles) return InvalidArgument("has archive_dirs, but reads no files");
    if (flow.whole_files && flow.source != kFiles) return InvalidArgument("has whole_files, but reads no files");
    return OkStatus();
  }

  const std::string& path_;
  const dfs::ClusterNames& cluster_;
  Settings settings_;
  std::map<std::string, Draft> flows_;
};

}  // namespace

bool Settings::has_table() const {
  return std::ranges::any_of(flows, [](const FlowSettings& flow) { return !flow.table.empty(); });
}

Result<Settings> ParseSettings(const std::vector<TomlEntry>& entries, const std::string& path, const dfs::ClusterNames& cluster) {
  return SettingsParser(path, cluster).Parse(entries);
}

std::string FolderAt(std::string_view to, int64_t wall_ms) {
  std::string folder;
  for (size_t at = to.find('%'); at != to.npos; at = to.find('%')) {
    const std::string field(to.substr(at, 2));
    folder.append(to.substr(0, at)).append(TimeText(wall_ms, field.c_str(), /*utc=*/true));
    to.remove_prefix(at + field.size());
  }
  return folder.append(to);
}

}  // namespace tusk::collect
