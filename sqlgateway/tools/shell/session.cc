#include "sqlgateway/tools/shell/session.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <vector>

#include "sqlgateway/tools/shell/backslash.h"

namespace tusk::sql::shell {
namespace {

// The lines that follow COPY ... FROM STDIN in a script, up to one with "\." alone.
CopyStreams DataOf(LineReader& lines) {
  return {.read = [&lines]() -> Result<std::optional<std::string>> {
    auto line = lines.Next();
    if (line.ok() && *line && (**line == "\\.\n" || **line == "\\.")) return std::optional<std::string>();
    return line;
  }};
}

// For -c "COPY ... FROM STDIN": standard input as it is, which may be binary.
Result<std::optional<std::string>> ReadStandardInput() {
  std::string bytes(64 << 10, '\0');
  ssize_t got = 0;
  do {
    got = ::read(STDIN_FILENO, bytes.data(), bytes.size());
  } while (got < 0 && errno == EINTR);
  if (got < 0) return FromErrno(errno, "cannot read standard input");
  if (got == 0) return std::optional<std::string>();
  bytes.resize(static_cast<size_t>(got));
  return std::optional(std::move(bytes));
}

bool Reconnect(Session& session) {
  PQreset(session.connection.get());
  if (PQstatus(session.connection.get()) == CONNECTION_OK) {
    std::fputs("tusk sql: the connection was lost; connected again, what was open or set in the session is gone\n", stderr);
    return true;
  }
  std::fputs("tusk sql: the connection was lost and cannot be made again yet; the next statement tries it again\n", stderr);
  return false;
}

}  // namespace

int ExitCodeOf(const Session& session, Next last) {
  switch (last) {
    case Next::kFailed: return kExitScript;
    case Next::kDisconnected: return kExitConnection;
    case Next::kFatal: return kExitFatal;
    case Next::kOn:
    case Next::kQuit: break;
  }
  return session.failed ? kExitScript : kExitDone;
}

Next ReportError(const Origin& origin, const Status& status) {
  std::fprintf(stderr, "%s%s\n", origin.file.empty() ? "tusk sql: " : PrefixOf(origin).c_str(), status.message().c_str());
  return Next::kFailed;
}

Next PrintOutput(Session& session, const std::string& text) {
  Status status = session.output.Write(text + "\n");
  if (status.ok()) status = session.output.Flush();
  if (status.ok() || status.code() == Code::kCancelled) return Next::kOn;
  ReportError({}, status);
  return Next::kFatal;
}

Next RunStatement(Session& session, const std::string& sql, const Origin& origin, const CopyStreams& streams) {
  session.last_statement = sql;
  if (session.interactive && PQstatus(session.connection.get()) == CONNECTION_BAD && !Reconnect(session)) return Next::kFailed;
  switch (session.runner.Run(session.connection.get(), sql, origin, streams)) {
    case Outcome::kDone: return Next::kOn;
    case Outcome::kFailed: return Next::kFailed;
    case Outcome::kCannotWrite: return Next::kFatal;
    case Outcome::kDisconnected: break;
  }
  if (!session.interactive) return Next::kDisconnected;
  Reconnect(session);
  return Next::kFailed;
}

Next RunWholeParts(Session& session, const std::string& file, const CopyStreams& streams) {
  while (const auto part = session.script->Next()) {
    const Next next = part->kind == ScriptPart::Kind::kCommand ? RunBackslash(session, *part, file, streams)
                                                               : RunStatement(session, part->text, {file, part->line}, streams);
    if (next == Next::kOn) continue;
    if (next != Next::kFailed || !session.keep_going) return next;
    session.failed = true;
  }
  return Next::kOn;
}

Next RunScript(Session& session, LineReader& lines) {
  constexpr int kDeepest = 50;
  if (session.depth == kDeepest) return ReportError({lines.name()}, FailedPrecondition("\\i goes around in a circle"));
  ScriptScanner script;
  ScriptScanner* const outer = std::exchange(session.script, &script);
  ++session.depth;
  const CopyStreams streams = DataOf(lines);
  Next next = Next::kOn;
  while (next == Next::kOn) {
    const auto line = lines.Next();
    if (!line.ok()) {
      next = ReportError({}, line.status());
    } else if (*line) {
      script.Add(**line, lines.line());
      next = RunWholeParts(session, lines.name(), streams);
    } else {
      // The last statement may do without a semicolon.
      if (const auto rest = script.TakeOpen()) next = RunStatement(session, rest->text, {lines.name(), rest->line}, streams);
      if (next == Next::kFailed && session.keep_going) {
        session.failed = true;
        next = Next::kOn;
      }
      break;
    }
  }
  --session.depth;
  session.script = outer;
  return next == Next::kQuit ? Next::kOn : next;  // \q leaves the script that it stands in
}

Next RunText(Session& session, const std::string& text) {
  ScriptScanner script;
  session.script = &script;
  script.Add(text);
  bool has_commands = false;
  while (const auto part = script.Next()) has_commands |= part->kind == ScriptPart::Kind::kCommand;
  script = {};
  const CopyStreams streams = {.read = ReadStandardInput};
  Next next = Next::kOn;
  if (has_commands) {
    script.Add(text);
    next = RunWholeParts(session, "", streams);
    if (const auto rest = script.TakeOpen(); rest && next == Next::kOn) next = RunStatement(session, rest->text, {}, streams);
  } else {
    next = RunStatement(session, text, {}, streams);
  }
  session.script = nullptr;
  if (next != Next::kFailed || !session.keep_going) return next;
  session.failed = true;
  return Next::kOn;
}

Next RunFile(Session& session, const std::string& path) {
  if (path == "-") {
    LineReader lines(STDIN_FILENO, "<stdin>");
    return RunScript(session, lines);
  }
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) {
    ReportError({}, FromErrno(errno, "cannot read " + path));
    return session.depth == 0 && !session.interactive ? Next::kFatal : Next::kFailed;
  }
  LineReader lines(file, path);
  const Next next = RunScript(session, lines);
  ::close(file);
  return next;
}

}  // namespace tusk::sql::shell
