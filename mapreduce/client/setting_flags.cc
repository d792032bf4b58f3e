#include "mapreduce/client/setting_flags.h"

#include <string.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <thread>

#include "common/rpc/leader_client.h"
#include "common/rpc/leader_method.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::mr {
namespace {

constexpr size_t kScannedChunkBytes = 256 << 10;
constexpr std::chrono::seconds kLeaderLookupTimeout{3};

bool IsUnknownToReleases(const config::Config::Shown& setting) {
  return setting.name == dfs::kNameService.name || setting.name == dfs::kStandbyReads.name ||
         setting.name == dfs::kNameNodeOwnAddress.name;
}

bool IsListOfMasters(const config::Config::Shown& setting) {
  return (setting.name == dfs::kNameNodeAddress.name || setting.name == kJobTrackerAddress.name) &&
         setting.value.find(',') != std::string::npos;
}

std::string FindProgramFile(const std::string& program) {
  const char* const path = std::getenv("PATH");
  if (path == nullptr || program.find('/') != std::string::npos) return program;
  std::istringstream directories(path);
  for (std::string file; std::getline(directories, file, ':');) {
    file.append(file.empty() ? "" : "/").append(program);
    if (::access(file.c_str(), X_OK) == 0) return file;
  }
  return program;
}

bool FileContainsText(const std::string& path, std::string_view text) {
  std::ifstream file(path, std::ios::binary);
  std::string chunk(kScannedChunkBytes, '\0');
  // Chunks overlap, so that a text across their border is found.
  for (;; file.seekg(-static_cast<std::streamoff>(text.size()), std::ios::cur)) {
    file.read(chunk.data(), static_cast<std::streamsize>(chunk.size()));
    if (::memmem(chunk.data(), static_cast<size_t>(file.gcount()), text.data(), text.size()) != nullptr) return true;
    if (!file) return false;
  }
}

// A job binary contains the name of every setting that it knows. A script that starts one need not contain any.
bool IsReleasedBinary(const std::string& path) {
  return !FileContainsText(path, dfs::kNameNodeOwnAddress.name) && FileContainsText(path, dfs::kDataNodeDeadAfter.name);
}

// Returns the first address if no leader is known. The binary then reports what that master says.
std::string AddressOfLeader(const std::string& list) {
  const auto masters = rpc::ParseAddressList(list, dfs::kNameNodePort);
  if (!masters.ok()) return list;
  LoopThread loop("find-leader");
  rpc::Client client(loop, {});
  const auto deadline = std::chrono::steady_clock::now() + kLeaderLookupTimeout;
  rpc::CallOptions call;
  call.deadline = std::chrono::milliseconds(250);
  call.retry = false;
  for (; std::chrono::steady_clock::now() < deadline; std::this_thread::sleep_for(std::chrono::milliseconds(50))) {
    for (const net::Endpoint& master : *masters) {
      const auto reply = client.CallBlocking(
          master, rpc::kFindLeader, [](rpc::wire::FindLeaderRequest::Builder) {}, call);
      if (reply.ok() && (*reply)->getLeads()) return master.ToString();
    }
  }
  return masters->front().ToString();
}

}  // namespace

std::vector<std::string> SettingFlagsFor(const std::string& binary, const config::Config& config) {
  std::vector<config::Config::Shown> settings = config.Show();
  std::erase_if(settings, [&](const auto& setting) {
    if (setting.origin == "default") return true;
    if (setting.name == dfs::kOldClusterNames.name) return !FileContainsText(FindProgramFile(binary), setting.name);
    return !(setting.name.starts_with("dfs.") || setting.name.starts_with("mapreduce."));
  });
  const bool needs_standbys =
      std::ranges::any_of(settings, IsUnknownToReleases) || std::ranges::any_of(settings, IsListOfMasters);
  const bool released = needs_standbys && IsReleasedBinary(FindProgramFile(binary));
  std::vector<std::string> flags;
  for (const auto& setting : settings) {
    if (released && IsUnknownToReleases(setting)) continue;
    const std::string value = released && IsListOfMasters(setting) ? AddressOfLeader(setting.value) : setting.value;
    flags.insert(flags.end(), {"--set", setting.name + "=" + value});
  }
  return flags;
}

}  // namespace tusk::mr
