#include "cluster/cli/java_command.h"

#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "cluster/cli/hadoop_client_files.h"
#include "cluster/cli/hadoop_files.h"
#include "cluster/cli/hadoop_jar.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "common/login/settings.h"
#include "common/net/wire_security.h"
#include "common/process/exit_status.h"
#include "common/process/spawn.h"
#include "common/security/use_security.h"
#include "common/storage/temporary_files.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "dfs/client/file_system.h"
#include "mapreduce/protocol/java_settings.h"

namespace tusk::cluster {
namespace {

constexpr const char* kJavaLogSettings = R"(log4j.rootLogger=WARN,stderr
log4j.logger.org.apache.hadoop.mapreduce.Job=INFO
log4j.logger.org.apache.hadoop.metrics2=ERROR
log4j.logger.org.apache.hadoop.util.NativeCodeLoader=ERROR
log4j.appender.stderr=org.apache.log4j.ConsoleAppender
log4j.appender.stderr.target=System.err
log4j.appender.stderr.layout=org.apache.log4j.PatternLayout
log4j.appender.stderr.layout.ConversionPattern=%d %p %c{2}: %m%n
)";

std::atomic<pid_t> java_process = 0;

std::string JavaVariable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

Arguments JavaListOf(const std::string& list, std::string_view separators) {
  const std::vector<std::string_view> parts = text::SplitNonEmpty(list, separators);
  return {parts.begin(), parts.end()};
}

Status CheckHadoopJars(const std::string& class_path) {
  const auto is_hadoop = [](const std::string& name) {
    return name.starts_with("hadoop-common") || name.starts_with("hadoop-client-api");
  };
  std::error_code unreadable;
  for (const std::filesystem::path entry : JavaListOf(class_path, ":")) {
    if (is_hadoop(entry.filename()) && std::filesystem::exists(entry, unreadable)) return OkStatus();
    if (entry.filename() != "*") continue;
    for (const auto& file : std::filesystem::directory_iterator(entry.parent_path(), unreadable)) {
      if (is_hadoop(file.path().filename())) return OkStatus();
    }
  }
  return FailedPrecondition(
      (class_path.empty() ? "Java classes need Apache Hadoop's jars"
                          : "cannot read hadoop-common's jar in " + class_path + " (a task needs it in isolation.read_paths)") +
      "; unpack Hadoop 3, and set java.class_path to what its `bin/hadoop classpath` prints");
}

// The directory of the site's files. `hadoop classpath` begins with one.
std::string SiteDirectory(const std::string& class_path) {
  for (const std::string& entry : JavaListOf(JavaVariable("HADOOP_CONF_DIR") + ":" + class_path, ":")) {
    if (!HadoopFilesIn(entry).empty()) return entry;
  }
  return "";
}

Result<bool> UsesYarn(const std::string& site, const Arguments& arguments) {
  constexpr std::string_view kFramework = "mapreduce.framework.name";
  TUSK_ASSIGN(std::string framework, SiteProperty(site, kFramework));
  for (const std::string& word : arguments) {
    if (word.substr(0, word.find('=')).ends_with(kFramework)) framework = word.substr(word.find('=') + 1);
  }
  return framework.starts_with("yarn");
}

Result<std::optional<net::Token>> TokenForJava(const std::string& user, const config::Config& config) {
  const net::WireSecurity* const wire = net::WireSecurity::InUse();
  if (wire == nullptr) return std::optional<net::Token>();
  if (const std::optional<net::WireKey>& secret = wire->secret()) {
    const net::Identity identity{user, net::SecondsNow() + config.Get(login::kTokenLifetime) / std::chrono::seconds(1)};
    return std::optional(net::Token{identity, net::KeyOf(*secret, identity)});
  }
  TUSK_ASSIGN(const std::string text, security::TokenFor(user, config));
  if (text.empty()) return FailedPrecondition("Java cannot log in with a certificate; set security.token_file");
  TUSK_ASSIGN(net::Token token, net::ParseToken(text));
  return std::optional(std::move(token));
}

// Writes the configuration, and sets the variables by which Hadoop knows the user.
Status PrepareJava(const std::string& scratch, const std::string& site, const config::Config& config) {
  TUSK_ASSIGN(const auto client, dfs::ClientOptions::FromConfig(config));
  const std::string user = client.user.empty() ? LoginName() : client.user;
  TUSK_ASSIGN(const auto token, TokenForJava(user, config));
  ::setenv("HADOOP_USER_NAME", (token ? token->identity.user : user).c_str(), 1);
  if (token) {
    // Of two tokens for one service, Hadoop keeps the later one.
    const std::string others = JavaVariable("HADOOP_TOKEN_FILE_LOCATION");
    ::setenv("HADOOP_TOKEN_FILE_LOCATION", (others + (others.empty() ? "" : ",") + scratch + "/" + kHadoopTokenFile).c_str(), 1);
  }
  std::error_code unreadable;
  if (site.empty() || !std::filesystem::exists(site + "/log4j.properties", unreadable))
    TUSK_TRY(security::WriteSecretFile(scratch + "/log4j.properties", kJavaLogSettings));
  return WriteHadoopClientFiles(config, {.directory = scratch,
                                         .token = token,
                                         .site = site,
                                         .core_defaults = {{"hadoop.tmp.dir", scratch + "/tmp"},
                                                           // With Kerberos, even a local job wants a renewer for its tokens.
                                                           {"yarn.resourcemanager.principal", user}},
                                         .mapred_defaults = {{"mapreduce.jobtracker.staging.root.dir", scratch + "/staging"},
                                                             {"mapreduce.client.completion.pollinterval", "500"}}});
}

// Hadoop keeps its native library in lib/native, beside share/hadoop. With Kerberos, a shuffle does not work without it.
std::string JavaLibraryPath(const std::string& jars) {
  Arguments directories = JavaListOf(JavaVariable("JAVA_LIBRARY_PATH"), ":");
  for (const std::string& entry : JavaListOf(jars, ":")) {
    const size_t home_end = entry.rfind("/share/hadoop/");
    if (home_end == std::string::npos) continue;
    directories.push_back(entry.substr(0, home_end) + "/lib/native");
    break;
  }
  if (const std::string others = JavaVariable("LD_LIBRARY_PATH"); !directories.empty() && !others.empty())
    directories.push_back(others);
  return text::Join(directories, ":");
}

Arguments JavaCommandLine(const std::string& scratch, const std::string& site, const std::string& jars) {
  const std::string home = JavaVariable("JAVA_HOME"), own = JavaVariable("HADOOP_CLASSPATH");
  const std::string entries = JavaVariable("HADOOP_USER_CLASSPATH_FIRST").empty() ? jars + ":" + own : own + ":" + jars;
  std::string class_path = scratch;
  for (const std::string& entry : JavaListOf(site + ":" + entries, ":")) class_path += ":" + entry;
  Arguments words{home.empty() ? "java" : home + "/bin/java", "-Djava.net.preferIPv4Stack=true", "-Djava.io.tmpdir=" + scratch,
                  "-cp", class_path};
  if (const std::string libraries = JavaLibraryPath(jars); !libraries.empty())
    words.push_back("-Djava.library.path=" + libraries);
  if (const std::string logger = JavaVariable("HADOOP_ROOT_LOGGER"); !logger.empty())
    words.push_back("-Dhadoop.root.logger=" + logger);
  for (const char* const name : {"HADOOP_HEAPSIZE", "HADOOP_HEAPSIZE_MAX"}) {
    if (const std::string size = JavaVariable(name); !size.empty())
      words.push_back("-Xmx" + size + (text::IsDigit(size.back()) ? "m" : ""));
  }
  const Arguments options = JavaListOf(JavaVariable("HADOOP_OPTS") + " " + JavaVariable("HADOOP_CLIENT_OPTS"), text::kWhitespace);
  words.insert(words.end(), options.begin(), options.end());
  return words;
}

Result<process::ExitStatus> RunJavaIn(const std::string& scratch, const Arguments& arguments, const config::Config& config) {
  const std::string jars = config.Get(mr::kJavaClassPath), site = SiteDirectory(jars);
  TUSK_TRY(CheckHadoopJars(jars));
  TUSK_TRY(PrepareJava(scratch, site, config));
  if (arguments.front() == kRunJarClass) {
    TUSK_ASSIGN(const bool uses_yarn, UsesYarn(site, arguments));
    std::fprintf(stderr, "hadoop jar: running Java; its jobs run %s\n", uses_yarn ? "on YARN" : "on this machine alone");
  }
  Arguments words = JavaCommandLine(scratch, site, jars);
  words.insert(words.end(), arguments.begin(), arguments.end());
  const auto child = process::Spawn({.arguments = words, .lookup = process::Lookup::kLikeShell, .kill_with_parent = true});
  if (!child.ok()) return NotFound(child.status().message() + "; install Java (default-jdk-headless), or correct JAVA_HOME");
  // This process outlives Java, so that it can remove the token and the temporary files.
  java_process = *child;
  for (const int signal : {SIGHUP, SIGINT, SIGQUIT, SIGTERM})
    std::signal(signal, [](int number) { ::kill(java_process, number); });
  return process::Wait(*child);
}

}  // namespace

int RunJava(const Arguments& arguments, const config::Config& config) {
  CLI::App app("Runs a Java class with Apache Hadoop's jars (java.class_path) on this cluster's files.", "tusk java");
  Arguments shown;
  app.add_option("WORDS", shown, "Options of the JVM, the class and its arguments; HADOOP_CLASSPATH names further jars")
      ->required();
  app.footer("Example: tusk java org.apache.hadoop.fs.FsShell -ls /");
  if (arguments.empty() || arguments.front() == "--help" || arguments.front() == "-h")
    return cli::Parse(app, arguments).value_or(cli::kExitUsage);
  const auto scratch = storage::TemporaryDirectory::Make("tusk-java-");
  if (!scratch.ok()) return cli::Fail(app.get_name(), scratch.status());
  const Result<process::ExitStatus> ended = RunJavaIn(scratch->path(), arguments, config);
  return ended.ok() ? ended->shell_code() : cli::Fail(app.get_name(), ended.status());
}

}  // namespace tusk::cluster
