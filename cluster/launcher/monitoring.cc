#include "cluster/launcher/monitoring.h"

#include <unistd.h>

#include <algorithm>
#include <sstream>
#include <string_view>

#include "common/base/try.h"
#include "common/http/page_files.h"

namespace tusk::http {
std::span<const PageFile> MonitoringFiles();  // cluster/monitoring
std::span<const PageFile> MonitoringRules();  // cluster/monitoring/rules
}  // namespace tusk::http

namespace tusk::cluster {
namespace {

std::string Find(const std::string& path, const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    std::istringstream folders(path);
    for (std::string folder; std::getline(folders, folder, ':');) {
      const std::string program = folder + "/" + name;
      if (!folder.empty() && ::access(program.c_str(), X_OK) == 0) return program;
    }
  }
  return {};
}

void Replace(std::string_view from, const std::string& to, std::string* text) {
  for (size_t at = 0; (at = text->find(from, at)) != std::string::npos; at += to.size()) text->replace(at, from.size(), to);
}

// Of a daemon that this cluster has not.
void DropLinesWith(std::string_view word, std::string* text) {
  for (size_t at; (at = text->find(word)) != std::string::npos;) {
    const size_t begin = text->rfind('\n', at) + 1;
    text->erase(begin, text->find('\n', at) + 1 - begin);
  }
}

// Repeats the line that names `role` as a host after the text `before`, once for each daemon of that role.
void ListAllDaemons(const std::string& before, std::string_view role, const Layout& layout, std::string* text) {
  const std::string name = before + std::string(role) + ":";
  const size_t at = text->find(name);
  if (at == std::string::npos) return;
  const size_t begin = text->rfind('\n', at) + 1, length = text->find('\n', at) + 1 - begin;
  std::string lines;
  for (const ProcessSpec& process : layout.processes) {
    if (process.role != role) continue;
    std::string line = text->substr(begin, length);
    Replace(name, before + process.address + ":", &line);
    lines += line;
  }
  text->replace(begin, length, lines);
}

// The files name masters as a person would in a real cluster, and the two programs as neighbours.
std::string WithAddresses(std::string_view file, const Monitoring& monitoring, const Layout& layout) {
  std::string text(file);
  for (const std::string_view role : {"namenode", "jobtracker"}) ListAllDaemons("//", role, layout, &text);
  for (const std::string_view role : {"tabletserver", "scheduler"}) ListAllDaemons("[\"", role, layout, &text);
  const auto console = std::ranges::find(layout.processes, "console", &ProcessSpec::role);
  if (console == layout.processes.end()) {
    DropLinesWith("console:8888", &text);
  } else {
    Replace("console:8888", console->pages.ToString(), &text);
  }
  for (const std::string_view master : {"coordinator", "sqlgateway", "ingest", "s3gateway"}) {
    const auto process =
        std::find_if(layout.processes.begin(), layout.processes.end(), [&](const auto& one) { return one.name == master; });
    for (const std::string before : {"//", "[\""}) {  // The host is part of a URL or of a list of targets.
      const std::string name = before + std::string(master) + ":";
      if (process == layout.processes.end()) {
        DropLinesWith(name, &text);
      } else {
        Replace(name, before + process->address + ":", &text);
      }
    }
  }
  const std::string neighbour = layout.processes.front().address + ":";
  Replace("localhost:9090", neighbour + std::to_string(monitoring.prometheus_port), &text);
  Replace("localhost:9093", neighbour + std::to_string(monitoring.alertmanager_port), &text);
  return text;
}

ProcessSpec Program(const std::string& name, const std::string& program, uint16_t port, const std::string& directory,
                    const Layout& layout) {
  ProcessSpec process;
  process.name = process.node = process.role = name;
  process.program = program;
  process.address = layout.processes.front().address;
  process.data_directory = directory + "/data/" + name;
  process.log_file = directory + "/logs/" + name + ".log";
  process.pages = {process.address, port};
  process.ready_path = "/-/ready";
  process.listens = {process.pages};
  process.arguments = {"--config.file=" + directory + "/monitoring/" + name + ".yml",
                       "--web.listen-address=" + process.pages.ToString(), "--log.level=warn"};
  return process;
}

}  // namespace

Result<Monitoring> FindMonitoring(const std::string& path) {
  Monitoring found{Find(path, {"prometheus"}), Find(path, {"prometheus-alertmanager", "alertmanager"})};
  if (!found.prometheus.empty() && !found.alertmanager.empty()) return found;
  return FailedPrecondition(std::string("--monitoring needs ") + (found.prometheus.empty() ? "prometheus" : "Alertmanager") +
                            ", which is not installed: apt-get install prometheus prometheus-alertmanager");
}

Status AddMonitoring(const Monitoring& monitoring, const std::string& directory, Layout* layout) {
  const std::string& url = monitoring.alerts_to;
  if (!url.empty() && ((!url.starts_with("http://") && !url.starts_with("https://")) ||
                       std::any_of(url.begin(), url.end(), [](char c) { return c <= ' ' || c == '"' || c == '\\'; }))) {
    return InvalidArgument("--alerts-to wants a URL such as http://127.0.0.1:8080/alerts, not \"" + url + "\"");
  }
  const std::string folder = directory + "/monitoring/";
  for (const http::PageFile& file : http::MonitoringRules()) {
    layout->files.emplace_back(folder + "rules/" + std::string(file.name), std::string(file.bytes));
  }
  for (const http::PageFile& file : http::MonitoringFiles()) {
    std::string text = WithAddresses(file.bytes, monitoring, *layout);
    // Each receiver has an example behind a comment sign.
    if (!url.empty())
      Replace("# webhook_configs: [{url: \"http://HOST/PATH\"}]", "webhook_configs: [{url: \"" + url + "\"}]", &text);
    layout->files.emplace_back(folder + std::string(file.name), std::move(text));
  }
  ProcessSpec alertmanager = Program("alertmanager", monitoring.alertmanager, monitoring.alertmanager_port, directory, *layout);
  alertmanager.arguments.push_back("--storage.path=" + alertmanager.data_directory);
  alertmanager.arguments.push_back("--cluster.listen-address=");  // one alone
  ProcessSpec prometheus = Program("prometheus", monitoring.prometheus, monitoring.prometheus_port, directory, *layout);
  prometheus.arguments.push_back("--storage.tsdb.path=" + prometheus.data_directory);
  layout->processes.push_back(std::move(alertmanager));
  layout->processes.push_back(std::move(prometheus));
  return OkStatus();
}

}  // namespace tusk::cluster
