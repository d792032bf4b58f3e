#include "sqlgateway/tools/shell/backslash.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "common/base/nearest.h"
#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/process/shell_command.h"
#include "common/storage/temporary_files.h"
#include "sqlgateway/tools/shell/describe.h"
#include "sqlgateway/tools/shell/interrupt.h"

namespace tusk::sql::shell {
namespace {

struct Call {
  Session& session;
  const CommandWords& words;
  const Origin& origin;
  const CopyStreams& streams;

  std::string Argument(size_t number) const { return number < words.arguments.size() ? words.arguments[number] : ""; }
  Next Refuse(const std::string& sentence) const { return ReportError(origin, InvalidArgument(sentence)); }
};

// "on", "off", or nothing for the other one.
Next Switch(const Call& call, size_t argument, bool* value, const std::string& name) {
  const std::string word = call.Argument(argument);
  const bool on = word == "on" || word == "true" || word == "1", off = word == "off" || word == "false" || word == "0";
  if (!word.empty() && !on && !off) return call.Refuse("\\" + call.words.name + " wants on or off, not " + word);
  *value = word.empty() ? !*value : on;
  return call.session.display.quiet ? Next::kOn : PrintOutput(call.session, name + (*value ? " is on." : " is off."));
}

Next Quit(const Call&) { return Next::kQuit; }

Next ShowCommandHelp(const Call& call) {
  call.session.output.Begin();
  const Next next = PrintOutput(call.session, CommandHelp());
  const Status status = call.session.output.End();
  return status.ok() || status.code() == Code::kCancelled ? next : ReportError(call.origin, status);
}

Next ShowStatementHelp(const Call& call) {
  const std::string text = StatementHelp(call.words.rest);
  return text.empty() ? call.Refuse("there is no help for " + call.words.rest + "; \\h lists the statements")
                      : PrintOutput(call.session, text);
}

// Rows of pg_catalog, with a title above and footers below.
Status ShowListing(Session& session, const Listing& listing, const std::vector<std::string>& footers, bool describes) {
  const CancelOnInterrupt cancel(session.connection.get());
  const ResultPointer result(PQexec(session.connection.get(), listing.sql.c_str()));
  if (PQresultStatus(result.get()) != PGRES_TUPLES_OK) return FailedPrecondition(pq::ErrorMessage(session.connection.get()));
  FormatOptions format = session.display.format;
  format.title = listing.title;
  if (describes) {
    format.footers = footers;
    format.expanded = Expanded::kOff;
  }
  std::vector<Column> columns;
  for (int i = 0; i < PQnfields(result.get()); ++i) columns.push_back({PQfname(result.get(), i), PQftype(result.get(), i)});
  const auto rows = MakeRowFormat(format, columns);
  std::string text;
  for (int row = 0; row < PQntuples(result.get()); ++row) {
    std::vector<Cell> cells;
    for (int i = 0; i < PQnfields(result.get()); ++i) {
      cells.push_back(PQgetisnull(result.get(), row, i) != 0 ? Cell() : Cell(PQgetvalue(result.get(), row, i)));
    }
    rows->Row(cells, &text);
  }
  rows->End(&text);
  session.output.Begin();
  const Status written = session.output.Write(text);
  const Status ended = session.output.End();
  return written.ok() ? ended : written;
}

Next Describe(const Call& call) {
  const std::string pattern = call.Argument(0);
  Status status;
  if (const auto listing = ListingOf(call.words.name, pattern)) {
    status = ShowListing(call.session, *listing, {}, false);
  } else {
    status = DescribeRelations(call.session.connection.get(), pattern, call.words.name.ends_with('+'),
                               [&](const Listing& columns, const std::vector<std::string>& footers) {
                                 return ShowListing(call.session, columns, footers, true);
                               });
  }
  return status.ok() || status.code() == Code::kCancelled ? Next::kOn : ReportError(call.origin, status);
}

Next SetExpanded(const Call& call) {
  Expanded& expanded = call.session.display.format.expanded;
  const size_t argument = call.words.name == "pset" ? 1 : 0;
  if (call.Argument(argument) == "auto") {
    expanded = Expanded::kAuto;
    return call.session.display.quiet ? Next::kOn : PrintOutput(call.session, "Expanded display is used automatically.");
  }
  bool on = expanded == Expanded::kOn;
  const Next next = Switch(call, argument, &on, "Expanded display");
  if (next == Next::kOn) expanded = on ? Expanded::kOn : Expanded::kOff;
  return next;
}

Next SetTiming(const Call& call) { return Switch(call, 0, &call.session.display.timing, "Timing"); }
Next SetTuplesOnly(const Call& call) {
  return Switch(call, call.words.name == "pset" ? 1 : 0, &call.session.display.format.tuples_only, "Tuples only");
}

Next SetFormat(const Call& call, const std::string& name) {
  static constexpr std::pair<const char*, Format> kFormats[] = {
      {"aligned", Format::kAligned}, {"unaligned", Format::kUnaligned}, {"csv", Format::kCsv}, {"json", Format::kJson}};
  for (const auto& [known, format] : kFormats) {
    if (name != known) continue;
    call.session.display.format.format = format;
    return call.session.display.quiet ? Next::kOn : PrintOutput(call.session, "Output format is " + name + ".");
  }
  return call.Refuse("\\pset format wants aligned, unaligned, csv or json");
}

Next ToggleAligned(const Call& call) {
  return SetFormat(call, call.session.display.format.format == Format::kAligned ? "unaligned" : "aligned");
}

Next SetPrinting(const Call& call) {
  const std::string name = call.Argument(0), value = call.Argument(1);
  if (name == "format") return SetFormat(call, value);
  if (name == "expanded" || name == "x") return SetExpanded(call);
  if (name == "tuples_only" || name == "t") return SetTuplesOnly(call);
  if (name == "null" || name == "fieldsep") {
    (name == "null" ? call.session.display.format.null : call.session.display.format.separator) = value;
    const std::string said = (name == "null" ? "Null display is \"" : "Field separator is \"") + value + "\".";
    return call.session.display.quiet ? Next::kOn : PrintOutput(call.session, said);
  }
  if (name == "pager") {
    call.session.output.set_use_pager(value != "off");
    return Next::kOn;
  }
  return call.Refuse("\\pset knows format, expanded, tuples_only, null, fieldsep and pager");
}

// Scripts that are made for psql begin with it.
Next SetVariable(const Call& call) {
  if (call.Argument(0) != "ON_ERROR_STOP") return call.Refuse("\\set knows ON_ERROR_STOP only; tusk sql has no variables");
  const std::string value = call.Argument(1);
  call.session.keep_going = value == "off" || value == "0" || value == "false";
  return Next::kOn;
}

Next Include(const Call& call) {
  if (call.Argument(0).empty()) return call.Refuse("\\i wants a file");
  std::string path = ExpandHome(call.Argument(0));
  // \ir: from the folder of the script that it stands in.
  if (call.words.name == "ir" && path[0] != '/' && call.origin.file.find('/') != std::string::npos) {
    path = call.origin.file.substr(0, call.origin.file.rfind('/') + 1) + path;
  }
  return RunFile(call.session, path);
}

Next SendOutput(const Call& call) {
  const std::string target = call.words.rest.starts_with('|') ? call.words.rest : ExpandHome(call.Argument(0));
  const Status status = call.session.output.Redirect(target);
  return status.ok() ? Next::kOn : ReportError(call.origin, status);
}

// \g: the open statement, or the last one again; its result may go elsewhere this once. \gx: as records.
Next Execute(const Call& call) {
  const auto open = call.session.script->TakeOpen();
  const std::string sql = open ? open->text : call.session.last_statement;
  if (sql.empty()) return call.Refuse("\\g has no statement to send");
  if (!call.words.rest.empty()) {
    if (const Next next = SendOutput(call); next != Next::kOn) return next;
  }
  const Expanded before = call.session.display.format.expanded;
  if (call.words.name == "gx") call.session.display.format.expanded = Expanded::kOn;
  const Next next = RunStatement(call.session, sql, open ? Origin{call.origin.file, open->line} : call.origin, call.streams);
  call.session.display.format.expanded = before;
  if (!call.words.rest.empty()) {
    if (const Status status = call.session.output.Redirect(""); !status.ok()) return ReportError(call.origin, status);
  }
  return next;
}

// \watch SECONDS: the statement again and again, until Ctrl-C.
Next Watch(const Call& call) {
  const auto open = call.session.script->TakeOpen();
  const std::string sql = open ? open->text : call.session.last_statement;
  const double seconds = call.Argument(0).empty() ? 2 : std::atof(call.Argument(0).c_str());
  if (sql.empty() || !std::isfinite(seconds) || seconds <= 0)
    return call.Refuse("\\watch wants a statement before it, and seconds above 0");
  TakeInterrupt();
  while (true) {
    const int64_t now =
        std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
    Next next =
        PrintOutput(call.session, TimeText(now) + " (every " + (call.Argument(0).empty() ? "2" : call.Argument(0)) + " s)\n");
    if (next == Next::kOn) next = RunStatement(call.session, sql, call.origin, call.streams);
    if (next != Next::kOn) return next;
    const bool slept = ::poll(nullptr, 0, static_cast<int>(std::min(seconds, 1e6) * 1000)) == 0;
    if (TakeInterrupt() || !slept) return PrintOutput(call.session, "");  // behind the terminal's ^C
  }
}

Next CopyData(const Call& call) { return CopyFiles(call.session, call.words.rest, call.origin, call.streams); }

Next ShowConnection(const Call& call) {
  const PGconn* connection = call.session.connection.get();
  return PrintOutput(call.session, std::string("You are connected to database \"") + PQdb(connection) + "\" as user \"" +
                                       PQuser(connection) + "\" on host \"" + PQhost(connection) + "\" at port \"" +
                                       PQport(connection) + "\".");
}

// \c DATABASE USER HOST PORT, each of which may be "-": as it is.
Next ConnectAgain(const Call& call) {
  Target target = call.session.target;
  const PGconn* now = call.session.connection.get();
  const std::string database = call.Argument(0);
  const bool text = database.find("://") != std::string::npos || database.find('=') != std::string::npos;
  if (!text) {
    for (const auto& [field, current, argument] : {std::tuple(&target.database, PQdb(now), 0),
                                                   {&target.user, PQuser(now), 1},
                                                   {&target.host, PQhost(now), 2},
                                                   {&target.port, PQport(now), 3}}) {
      const std::string word = call.Argument(static_cast<size_t>(argument));
      if (!word.empty() && word != "-") {
        *field = word;
      } else if (current != nullptr) {
        *field = current;
      }
    }
  } else {
    target = {.database = database, .address = target.address, .umask = target.umask};
  }
  auto connection = Connect(target);
  if (!connection.ok()) {
    ReportError(call.origin, connection.status());
    if (call.session.interactive) std::fputs("the connection stays as it was\n", stderr);
    return call.session.interactive ? Next::kFailed : Next::kDisconnected;
  }
  call.session.connection = std::move(*connection);
  call.session.target = target;
  return call.session.display.quiet ? Next::kOn
                                    : PrintOutput(call.session, std::string("You are now connected to database \"") +
                                                                    PQdb(call.session.connection.get()) + "\" as user \"" +
                                                                    PQuser(call.session.connection.get()) + "\".");
}

Next ShowError(const Call& call) { return PrintOutput(call.session, call.session.runner.LastErrorInFull()); }

Next Echo(const Call& call) {
  std::string text;
  for (const std::string& word : call.words.arguments) text += (text.empty() ? "" : " ") + word;
  if (call.words.name == "warn") return std::fprintf(stderr, "%s\n", text.c_str()), Next::kOn;
  if (call.words.name == "qecho" || call.session.output.is_standard()) return PrintOutput(call.session, text);
  std::printf("%s\n", text.c_str());
  std::fflush(stdout);
  return Next::kOn;
}

Next RunProgram(const Call& call) {
  const char* shell = std::getenv("SHELL");
  const std::string command = call.words.rest.empty() ? (shell != nullptr ? shell : "/bin/sh") : call.words.rest;
  return process::RunShellCommand(command) ? Next::kOn : call.Refuse("the command failed: " + command);
}

Next SetFolder(const Call& call) {
  const std::string folder = ExpandHome(call.Argument(0).empty() ? "~" : call.Argument(0));
  return ::chdir(folder.c_str()) == 0 ? Next::kOn
                                      : ReportError(call.origin, FromErrno(errno, "cannot go to the folder " + folder));
}

Next ShowOpenStatement(const Call& call) {
  const std::string& open = call.session.script->open();
  const std::string& text = open.empty() ? call.session.last_statement : open;
  return PrintOutput(call.session, text.empty() ? "There is no statement." : text);
}

Next ForgetOpenStatement(const Call& call) {
  call.session.script->TakeOpen();
  return call.session.display.quiet ? Next::kOn : PrintOutput(call.session, "The open statement is forgotten.");
}

Result<std::string> ReadWhole(const std::string& path) {
  std::ifstream file(path);
  std::ostringstream text;
  if (file) text << file.rdbuf();
  if (!file) return FromErrno(errno, "cannot read " + path);
  return text.str();
}

Status WriteWhole(const std::string& path, const std::string& text) {
  std::ofstream file(path);
  file << text;
  file.close();
  return file ? OkStatus() : FromErrno(errno, "cannot write " + path);
}

Next WriteStatement(const Call& call) {
  const std::string& open = call.session.script->open();
  if (call.Argument(0).empty()) return call.Refuse("\\w wants a file");
  const Status status = WriteWhole(ExpandHome(call.Argument(0)), (open.empty() ? call.session.last_statement : open) + "\n");
  return status.ok() ? Next::kOn : ReportError(call.origin, status);
}

Result<std::string> EditText(const std::string& path, const std::string& before) {
  const char* editor = nullptr;
  for (const char* variable : {"PSQL_EDITOR", "EDITOR", "VISUAL"}) {
    if (editor == nullptr) editor = std::getenv(variable);
  }
  std::string file = path;
  storage::TemporaryDirectory folder;
  if (file.empty()) {
    TUSK_ASSIGN(folder, storage::TemporaryDirectory::Make("tusk-edit-"));
    file = folder.path() + "/query.sql";
    TUSK_TRY(WriteWhole(file, before));
  }
  // The editor is a command line, but the file's name must reach it as it is, and not as an option.
  const std::string argument = process::QuoteForShell(file.starts_with('-') || file.starts_with('+') ? "./" + file : file);
  const bool edited = process::RunShellCommand(std::string(editor != nullptr ? editor : "vi") + " " + argument);
  auto text = ReadWhole(file);
  if (!edited) return FailedPrecondition("the editor failed; the environment variable EDITOR names another one");
  return text;
}

// \e [FILE]: what comes out of the editor counts as typed.
Next Edit(const Call& call) {
  const auto open = call.session.script->TakeOpen();
  const auto text = EditText(ExpandHome(call.Argument(0)), (open ? open->text : call.session.last_statement) + "\n");
  if (!text.ok()) return ReportError(call.origin, text.status());
  call.session.script->Add(*text);
  return Next::kOn;
}

struct Command {
  std::string_view name;
  Next (*run)(const Call&);
};
constexpr auto kCommands = std::to_array<Command>({{"q", Quit},
                                                   {"quit", Quit},
                                                   {"exit", Quit},
                                                   {"?", ShowCommandHelp},
                                                   {"h", ShowStatementHelp},
                                                   {"help", ShowStatementHelp},
                                                   {"x", SetExpanded},
                                                   {"timing", SetTiming},
                                                   {"t", SetTuplesOnly},
                                                   {"a", ToggleAligned},
                                                   {"pset", SetPrinting},
                                                   {"set", SetVariable},
                                                   {"i", Include},
                                                   {"include", Include},
                                                   {"ir", Include},
                                                   {"o", SendOutput},
                                                   {"out", SendOutput},
                                                   {"g", Execute},
                                                   {"gx", Execute},
                                                   {"watch", Watch},
                                                   {"copy", CopyData},
                                                   {"c", ConnectAgain},
                                                   {"connect", ConnectAgain},
                                                   {"conninfo", ShowConnection},
                                                   {"errverbose", ShowError},
                                                   {"echo", Echo},
                                                   {"qecho", Echo},
                                                   {"warn", Echo},
                                                   {"!", RunProgram},
                                                   {"cd", SetFolder},
                                                   {"p", ShowOpenStatement},
                                                   {"r", ForgetOpenStatement},
                                                   {"w", WriteStatement},
                                                   {"e", Edit},
                                                   {"edit", Edit},
                                                   {"d", Describe},
                                                   {"dt", Describe},
                                                   {"dv", Describe},
                                                   {"dm", Describe},
                                                   {"di", Describe},
                                                   {"ds", Describe},
                                                   {"dE", Describe},
                                                   {"dn", Describe},
                                                   {"du", Describe},
                                                   {"dg", Describe},
                                                   {"df", Describe},
                                                   {"l", Describe},
                                                   {"list", Describe}});

}  // namespace

Next RunBackslash(Session& session, const ScriptPart& part, const std::string& file, const CopyStreams& streams) {
  const CommandWords words = SplitCommand(part.text);
  const Origin origin{file, part.line};
  const Call call{session, words, origin, streams};
  std::string_view name = words.name;
  if (name.size() > 1 && name.ends_with('+') && (name.starts_with('d') || name.starts_with('l'))) name.remove_suffix(1);
  const auto found = std::find_if(kCommands.begin(), kCommands.end(), [name](const Command& one) { return one.name == name; });
  if (found != kCommands.end()) return found->run(call);
  std::vector<std::string> names;
  for (const Command& one : kCommands) names.emplace_back(one.name);
  const auto nearest = name.size() > 1 ? Nearest(name, names) : std::nullopt;
  return call.Refuse("there is no command \\" + words.name + (nearest ? "; did you mean \\" + *nearest + "?" : ";") +
                     " \\? lists them");
}

}  // namespace tusk::sql::shell
