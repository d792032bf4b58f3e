#include "sqlgateway/tools/shell/hive_session.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstdlib>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/java/float_text.h"
#include "common/process/shell_command.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "dfs/client/umask.h"
#include "sqlgateway/language/hive/parse.h"
#include "sqlgateway/language/hive/script.h"
#include "sqlgateway/tools/shell/hive_files.h"
#include "sqlgateway/tools/shell/interrupt.h"
#include "sqlgateway/tools/shell/line_reader.h"

namespace tusk::sql::shell {
namespace {

constexpr int kMaxNestedScripts = 32;
constexpr Oid kHiveBool = 16, kHiveBinary = 17, kHiveFloat = 700, kHiveDouble = 701;

std::optional<std::string> HiveValueOf(const PGresult* result, int column) {
  if (PQgetisnull(result, 0, column) != 0) return std::nullopt;
  const char* const text = PQgetvalue(result, 0, column);
  const Oid type = PQftype(result, column);
  if (type == kHiveBool) return text[0] == 't' ? "true" : "false";
  if (type == kHiveFloat) return java::FloatText(std::strtof(text, nullptr));
  if (type == kHiveDouble) return java::FloatText(std::strtod(text, nullptr));
  if (type != kHiveBinary) return text;
  size_t size = 0;
  const std::unique_ptr<unsigned char, void (*)(void*)> bytes(
      PQunescapeBytea(reinterpret_cast<const unsigned char*>(text), &size), PQfreemem);
  return std::string(reinterpret_cast<const char*>(bytes.get()), bytes ? size : 0);
}

Status PrintHiveOutput(std::string_view text) {
  return std::fwrite(text.data(), 1, text.size(), stdout) == text.size() ? OkStatus()
                                                                         : FromErrno(errno, "cannot write the result");
}

// Takes a single row, or the end of the rows.
Status PrintHiveRows(const PGresult* result, const HiveDisplay& display, std::optional<HiveFormatter>* formatter) {
  if (!*formatter) {
    HiveFormatter::Row names;
    for (int column = 0; column < PQnfields(result); ++column) names.emplace_back(PQfname(result, column));
    formatter->emplace(display, std::move(names));
  }
  if (PQntuples(result) == 0) {
    const std::string rest = (*formatter)->Finish();
    formatter->reset();
    return PrintHiveOutput(rest);
  }
  std::vector<std::optional<std::string>> values;
  for (int column = 0; column < PQnfields(result); ++column) values.push_back(HiveValueOf(result, column));
  return PrintHiveOutput((*formatter)->Add(values));
}

Status ReceiveLocalResult(PGconn* connection, LocalResult* result) {
  Status written =
      result->is_open() ? OkStatus() : FailedPrecondition("the gateway has sent a file that the statement did not ask for");
  char* bytes = nullptr;
  for (int size = 0; (size = PQgetCopyData(connection, &bytes, 0)) > 0; PQfreemem(bytes)) {
    if (written.ok()) written = result->Write({bytes, static_cast<size_t>(size)});
  }
  return written;
}

// Splits at whitespace and removes quotes. No shell sees the words, so patterns reach the DFS as they are.
std::string QuotedCommandWords(std::string_view text) {
  std::string words, word;
  char quote = 0;
  for (const char c : std::string(text) + " ") {
    if (quote == 0 && text::kWhitespace.find(c) != std::string_view::npos) {
      if (!word.empty()) words += " " + process::QuoteForShell(std::exchange(word, {}));
    } else if (c == quote || (quote == 0 && (c == '"' || c == '\''))) {
      quote = quote == 0 ? c : '\0';
    } else {
      word += c;
    }
  }
  return words;
}

}  // namespace

bool HiveSession::Begin() {
  const auto run = [this]() -> Status {
    TUSK_TRY(Send("SET tusk.dialect = hive"));
    // Scripts see the client's umask under Hadoop's name.
    if (const auto bits = flags_.connection.target.umask; bits && *bits != dfs::ClientOptions().umask) {
      const std::string umask = dfs::FormatUmask(*bits);
      TUSK_TRY(RunSet("SET " + std::string(dfs::kUmaskProperty) + "=" + umask, {dfs::kUmaskProperty, umask}));
    }
    for (const auto& [prefix, list] : {std::pair("hivevar:", &flags_.variables), std::pair("hiveconf:", &flags_.settings)}) {
      for (const std::string& pair : *list) {
        const size_t equals = pair.find('=');
        if (equals == std::string::npos) return InvalidArgument("\"" + pair + "\" is not of the form NAME=VALUE");
        const std::string name = pair.starts_with(prefix) ? pair.substr(0, equals) : prefix + pair.substr(0, equals);
        TUSK_TRY(RunSet("SET " + name + pair.substr(equals), {name, pair.substr(equals + 1)}));
      }
    }
    if (!flags_.database.empty()) database_ = flags_.database;
    return Send(FormatSql("USE {}", SqlName(database_, text::SqlDialect::kHive)));
  };
  const Status begun = run();
  if (!begun.ok()) std::fprintf(stderr, "FAILED: %s\n", begun.message().c_str());
  return begun.ok();
}

std::string HiveSession::Prompt() const {
  return hive::IsEnabled(settings_, "hive.cli.print.current.db") ? "hive (" + database_ + ")> " : "hive> ";
}

std::optional<std::string> HiveSession::Variable(const std::string& name) const {
  if (const auto found = variables_.find(name); found != variables_.end()) return found->second;
  const size_t colon = name.find(':');
  if (colon == std::string::npos) {
    const auto variable = Variable("hivevar:" + name);
    return variable ? variable : Variable("hiveconf:" + name);
  }
  const std::string rest = name.substr(colon + 1);
  if (name.starts_with("hiveconf:")) return hive::SettingValue(settings_, rest);
  if (name == "system:user.name") return LoginName();
  const char* const value = name.starts_with("env:") ? std::getenv(rest.c_str()) : nullptr;
  return value == nullptr ? std::nullopt : std::optional<std::string>(value);
}

Status HiveSession::Send(const std::string& text, const hive::Statement* parsed) {
  PGconn* const connection = connection_.get();
  std::vector<std::filesystem::path> uploads;
  LocalResult download;
  if (const auto* load = std::get_if<hive::Load>(parsed); load != nullptr && load->local) {
    TUSK_ASSIGN(uploads, FindFilesToLoad(load->path));
  }
  if (const auto* all = std::get_if<hive::Inserts>(parsed); all != nullptr && all->inserts[0].local)
    TUSK_TRY(download.Open(all->inserts[0].directory));
  HiveDisplay display = flags_.display;
  display.has_header = display.has_header || (display.format.empty() && hive::IsEnabled(settings_, "hive.cli.print.header"));

  const CancelOnInterrupt cancel(connection);
  if (PQsendQuery(connection, text.c_str()) != 1) return Unavailable(pq::ErrorMessage(connection));
  PQsetSingleRowMode(connection);
  std::optional<HiveFormatter> formatter;
  Status status;
  while (const ResultPointer result{PQgetResult(connection)}) {
    const ExecStatusType kind = PQresultStatus(result.get());
    if (kind == PGRES_COPY_IN) {
      status = SendFilesToLoad(connection, uploads);
      if (PQputCopyEnd(connection, status.ok() ? nullptr : "the client could not send its files") != 1) break;
    } else if (kind == PGRES_COPY_OUT) {
      status = ReceiveLocalResult(connection, &download);
    } else if (status.ok() && (kind == PGRES_SINGLE_TUPLE || kind == PGRES_TUPLES_OK)) {
      status = PrintHiveRows(result.get(), display, &formatter);
    } else if (status.ok() && kind == PGRES_FATAL_ERROR) {
      const std::string message = pq::ErrorMessage(result.get());
      status = FailedPrecondition(message.starts_with("ERROR:  ") ? message.substr(8) : message);
    }
  }
  TUSK_TRY(status);
  if (PQstatus(connection) != CONNECTION_OK) return Unavailable(pq::ErrorMessage(connection));
  if (std::fflush(stdout) != 0) return FromErrno(errno, "cannot write the result");
  return download.is_open() ? download.Publish() : OkStatus();
}

Status HiveSession::RunSet(const std::string& text, const hive::Set& set) {
  const bool is_setting = set.name.find(':') == std::string::npos || set.name.starts_with("hiveconf:");
  const std::string plain = set.name.substr(set.name.find(':') + 1), name = is_setting ? "hiveconf:" + plain : set.name;
  if (!set.value && !set.reset) {
    const auto value = Variable(set.name);
    if (is_setting && !value) return Send(text);
    TUSK_TRY(PrintHiveOutput(set.name + (value ? "=" + *value : " is undefined") + "\n"));
    return std::fflush(stdout) == 0 ? OkStatus() : FromErrno(errno, "cannot write the result");
  }
  if (!is_setting && !name.starts_with("hivevar:") && !name.starts_with("system:"))
    return InvalidArgument("cannot set " + name + "; the namespaces of variables are hivevar:, hiveconf: and system:");
  // The gateway has no use for the script's own variables, whose values may have any characters.
  if (is_setting && (plain.empty() || plain.find('.') != std::string::npos)) TUSK_TRY(Send(text));
  if (set.value) {
    variables_[name] = *set.value;
    if (is_setting) settings_[text::ToLower(plain)] = *set.value;
  } else {
    std::erase_if(variables_,
                  [&](const auto& each) { return plain.empty() ? each.first.starts_with(name) : each.first == name; });
    std::erase_if(settings_, [&](const auto& each) { return plain.empty() || each.first == text::ToLower(plain); });
  }
  return OkStatus();
}

Status HiveSession::RunInShell(const std::string& command, const std::string& text) {
  const auto run = [&] {
    return process::RunShellCommand(command) ? OkStatus() : FailedPrecondition("the command failed: " + text);
  };
  // Variables may have other values in each attempt, so only the place of a command is compared.
  return progress_ == nullptr ? run() : progress_->RunCommand("!", run);
}

// These begin with an exclamation mark, which `text` no longer has.
Status HiveSession::RunCommand(const std::string& text) {
  const std::string word = text.substr(0, text.find_first_of(text::kWhitespace)),
                    rest(text::Trim(std::string_view(text).substr(word.size())));
  if (word == "q" || word == "quit" || word == "exit") return has_quit_ = true, OkStatus();
  if (!flags_.is_beeline || word == "sh") return RunInShell(word == "sh" && flags_.is_beeline ? rest : text, text);
  if (word == "run") return RunStatement("source " + rest);
  if (word != "outputformat")
    return InvalidArgument("beeline's command !" + word + " is not supported; there are !quit, !run, !sh and !outputformat");
  HiveDisplay display = flags_.display;
  display.format = rest;
  TUSK_TRY(CheckHiveDisplay(display));
  flags_.display = std::move(display);
  return OkStatus();
}

Status HiveSession::RunStatement(std::string_view written) {
  std::string text(written);
  if (hive::IsEnabled(settings_, "hive.variable.substitute")) {
    std::vector<std::string> undefined;
    TUSK_ASSIGN(text, hive::SubstituteVariables(
                          written, [this](const std::string& name) { return Variable(name); }, &undefined));
    for (const std::string& name : undefined) std::fprintf(stderr, "WARNING: the variable ${%s} is not defined\n", name.c_str());
  }
  if (flags_.verbose) std::fprintf(stderr, "%s\n", text.c_str());
  if (text.starts_with('!')) return RunCommand(std::string(text::Trim(std::string_view(text).substr(1))));
  const std::string word = hive::FirstWord(text), rest(text::Trim(std::string_view(text).substr(word.size())));
  if (rest.empty() && (word == "quit" || word == "exit")) return has_quit_ = true, OkStatus();
  if (word == "source") return RunFile(rest) ? OkStatus() : FailedPrecondition("the script " + rest + " has failed");
  if (word == "dfs") {
    std::error_code error;
    std::string command =
        process::QuoteForShell(std::filesystem::read_symlink("/proc/self/exe", error).replace_filename("tusk").string());
    if (!flags_.connection.conf.empty()) command += " --conf " + process::QuoteForShell(flags_.connection.conf);
    for (const std::string& setting : flags_.connection.settings) command += " --set " + process::QuoteForShell(setting);
    return RunInShell(command + " dfs" + QuotedCommandWords(rest), text);
  }
  // The gateway reports what is wrong with a statement.
  const Result<hive::Statement> parsed = hive::Parse(text);
  if (!parsed.ok() && text.find('\0') != std::string::npos) return InvalidArgument("the statement has a zero byte");
  if (const auto* set = parsed.ok() ? std::get_if<hive::Set>(&*parsed) : nullptr) return RunSet(text, *set);
  if (progress_ != nullptr && word != "use") {
    TUSK_ASSIGN(const auto marker, progress_->Next(written));
    if (!marker) return OkStatus();
    TUSK_TRY(Send("SET tusk.commit_marker=" + *marker));
  }
  if (!parsed.ok()) return Send(text);
  const auto begin = std::chrono::steady_clock::now();
  TUSK_TRY(Send(text, &*parsed));
  if (const auto* use = std::get_if<hive::Use>(&*parsed)) database_ = use->schema == "public" ? "default" : use->schema;
  const std::chrono::duration<double> taken = std::chrono::steady_clock::now() - begin;
  if (!flags_.silent) std::fprintf(stderr, "OK\nTime taken: %.3f seconds\n", taken.count());
  return OkStatus();
}

bool HiveSession::RunText(std::string_view text, const std::string& origin) {
  for (const hive::ScriptStatement& statement : hive::SplitScript(text)) {
    const Status status = RunStatement(statement.text);
    const bool is_interrupted = TakeInterrupt() || status.code() == Code::kCancelled;
    if (!status.ok()) {
      const auto line = std::count(text.data(), statement.text.data(), '\n') + 1;
      std::fprintf(stderr, "FAILED: %s%s\n", origin.empty() ? "" : (origin + ":" + std::to_string(line) + ": ").c_str(),
                   status.message().c_str());
    }
    has_failed_ = has_failed_ || !status.ok() || is_interrupted;
    const bool goes_on =
        (flags_.force || hive::IsEnabled(settings_, "hive.cli.errors.ignore")) && PQstatus(connection_.get()) == CONNECTION_OK;
    if (is_interrupted || (!status.ok() && !goes_on)) return false;
    if (has_quit_) break;
  }
  return true;
}

bool HiveSession::RunFile(const std::string& path) {
  const auto read = [&]() -> Result<std::string> {
    if (nested_files_ == kMaxNestedScripts)
      return InvalidArgument("scripts are nested too deeply; does " + path + " run itself?");
    const std::unique_ptr<FILE, int (*)(FILE*)> file(path == "-" ? nullptr : std::fopen(path.c_str(), "re"), std::fclose);
    if (!file && path != "-") return FromErrno(errno, "cannot open " + path);
    LineReader reader(file ? ::fileno(file.get()) : STDIN_FILENO, path);
    for (std::string text;;) {
      TUSK_ASSIGN(const auto line, reader.Next());
      if (!line) return text;
      text += *line;
    }
  };
  const Result<std::string> text = read();
  if (!text.ok()) return std::fprintf(stderr, "FAILED: %s\n", text.status().message().c_str()), has_failed_ = true, false;
  ++nested_files_;
  const bool succeeded = RunText(*text, path == "-" ? "<stdin>" : path);
  --nested_files_;
  return succeeded;
}

}  // namespace tusk::sql::shell
