#include "sqlgateway/tools/shell/command.h"

#include <unistd.h>

#include <clocale>
#include <cstdlib>
#include <iostream>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/config/config.h"
#include "common/config/usual_file.h"
#include "common/security/use_security.h"
#include "dfs/client/umask.h"
#include "dfs/protocol/settings.h"
#include "sqlgateway/tools/shell/backslash.h"
#include "sqlgateway/tools/shell/flags.h"
#include "sqlgateway/tools/shell/interactive.h"
#include "sqlgateway/tools/shell/interrupt.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql::shell {
namespace {

constexpr char kProgram[] = "tusk sql";

Display DisplayOf(const SqlFlags& flags, bool interactive) {
  Display display;
  display.format.format = flags.json        ? Format::kJson
                          : flags.csv       ? Format::kCsv
                          : flags.unaligned ? Format::kUnaligned
                                            : Format::kAligned;
  display.format.expanded = flags.expanded ? Expanded::kOn : Expanded::kOff;
  display.format.tuples_only = flags.tuples_only;
  display.format.separator = flags.separator;
  display.quiet = flags.quiet;
  display.timing = interactive && !flags.quiet;
  return display;
}

Next RunOrders(Session& session, const SqlFlags& flags) {
  Next next = Next::kOn;
  for (const std::string& order : flags.orders) {
    next = order[0] == 'c' ? RunText(session, order.substr(1)) : RunFile(session, order.substr(1));
    if (next != Next::kOn) break;
  }
  return next;
}

}  // namespace

Result<config::Config::Sources> ConfigSourcesOf(const SqlFlags& flags) {
  config::Config::Sources sources{.file = flags.conf.empty() ? config::UsualFile() : flags.conf, .allow_unknown_sections = true};
  for (const std::string& setting : flags.settings) {
    const size_t equals = setting.find('=');
    if (equals == std::string::npos) return InvalidArgument("--set wants section.key=value, not \"" + setting + "\"");
    sources.flags.emplace_back(setting.substr(0, equals), setting.substr(equals + 1));
  }
  return sources;
}

Status FindGateway(const SqlFlags& flags, Target* target) {
  TUSK_ASSIGN(const auto sources, ConfigSourcesOf(flags));
  TUSK_ASSIGN(const auto config, security::LoadAndUse({kSqlSettings, dfs::kDfsSettings}, sources));
  return FindGateway(config, target);
}

Status FindGateway(const config::Config& config, Target* target) {
  target->address = config.Get(kGatewayAddress);
  TUSK_ASSIGN(target->umask, dfs::ParseUmask(dfs::kUmask.name, config.Get(dfs::kUmask)));
  TUSK_ASSIGN(target->token, security::TokenFor(target->user.empty() ? LoginName() : target->user, config));
  return OkStatus();
}

int RunSql(std::vector<std::string> arguments) {
  std::setlocale(LC_CTYPE, "");
  if (MB_CUR_MAX == 1) std::setlocale(LC_CTYPE, "C.UTF-8");  // the line editor goes by it
  SqlFlags flags;
  if (const auto code = ParseSqlFlags(std::move(arguments), &flags)) return *code == cli::kExitOk ? kExitDone : kExitFatal;
  const auto fatal = [](const Status& status) { return cli::Fail(kProgram, status), kExitFatal; };
  if (flags.target.database.find(' ') != std::string::npos && flags.target.database.find('=') == std::string::npos) {
    return fatal(InvalidArgument("\"" + flags.target.database + "\" is no database; statements are given with -c"));
  }
  for (const std::string& variable : flags.sets) {
    if (!variable.starts_with("ON_ERROR_STOP="))
      return fatal(InvalidArgument("-v knows ON_ERROR_STOP=0 and =1 only; tusk sql has no variables"));
    flags.keep_going = variable.ends_with("=0") || variable.ends_with("=off");
  }
  if (flags.list) flags.orders = {"c\\l"};
  if (const Status found = FindGateway(flags, &flags.target); !found.ok()) return fatal(found);

  auto connection = Connect(flags.target);
  if (!connection.ok()) return cli::Fail(kProgram, connection.status()), kExitConnection;
  const bool interactive = flags.orders.empty() && ::isatty(STDIN_FILENO) != 0;
  Session session(std::move(*connection), flags.target, DisplayOf(flags, interactive), ::isatty(STDIN_FILENO) != 0);
  session.keep_going = flags.keep_going;
  if (!flags.output.empty()) {
    if (const Status status = session.output.Redirect(flags.output); !status.ok()) return fatal(status);
  }
  HandleInterrupts(false);
  Next next = Next::kOn;
  if (interactive) {
    if (!flags.quiet) std::printf("tusk sql; \\? lists its commands, \\h those of SQL, \\q leaves\n");
    RunInteractive(session);
  } else if (flags.orders.empty()) {
    next = RunFile(session, "-");
  } else {
    next = RunOrders(session, flags);
  }
  if (const Status status = session.output.Redirect(""); !status.ok()) return fatal(status);
  return ExitCodeOf(session, next);
}

}  // namespace tusk::sql::shell
