#include "tests/integration/conformance/doors.h"

#include <glog/logging.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <optional>

#include "common/base/errno_code.h"
#include "common/base/login_name.h"
#include "dfs/protocol/settings.h"
#include "tests/harness/eventually.h"
#include "tests/harness/process_cluster.h"

namespace tusk::testing {
namespace {

// The cases use the mount as several users, which only root can do.
bool CanMount() { return ::geteuid() == 0 && std::filesystem::exists("/dev/fuse"); }

// `tusk mount -f` on a folder of its own. Ends with this object, or by the kernel's signal with this process.
class MountProcess {
 public:
  explicit MountProcess(const ProcessCluster& cluster) {
    const std::string binary = BinDirectory() + "/tusk", config = cluster.config_file();
    const char* const arguments[] = {binary.c_str(), "--conf", config.c_str(), "mount", "-f", "-o",
                                     // What another door has just done is seen at once.
                                     "allow_other,attr_timeout=0,entry_timeout=0", folder_.path().c_str(), nullptr};
    const dev_t before = Device();
    pid_ = ::fork();
    if (pid_ == 0) {
      ::prctl(PR_SET_PDEATHSIG, SIGTERM);
      ::execv(binary.c_str(), const_cast<char* const*>(arguments));
      ::_exit(127);
    }
    CHECK(Eventually([&] { return Device() != before; })) << "tusk mount does not serve " << folder_.path();
  }
  ~MountProcess() {
    ::kill(pid_, SIGTERM);
    int status = 0;
    ::waitpid(pid_, &status, 0);
    CHECK(WIFEXITED(status) && WEXITSTATUS(status) == 0) << "tusk mount ended with " << status;
  }
  MountProcess(const MountProcess&) = delete;
  const std::string& path() const { return folder_.path(); }

 private:
  dev_t Device() const {
    struct stat status {};
    return ::stat(folder_.path().c_str(), &status) == 0 ? status.st_dev : 0;
  }
  const TemporaryFolder folder_;
  pid_t pid_ = -1;
};

struct Building {
  std::unique_ptr<ProcessCluster> cluster;
  std::optional<config::Config> config;
  std::shared_ptr<dfs::FileSystem> admin;
  std::unique_ptr<MountProcess> mount;
};

class Stage final : public ::testing::Environment {
 public:
  void SetUp() override {
    auto cluster = ProcessCluster::Start(
        {.nodes = 2,
         .settings = {
             {"dfs.block_size", "1m"}, {"dfs.replication", "2"}, {"dfs.list_limit", "100"}, {"dfs.trash_interval", "1d"}}});
    CHECK(cluster.ok()) << cluster.status();
    building.cluster = std::move(*cluster);
    auto config = building.cluster->LoadConfig();
    CHECK(config.ok()) << config.status();
    building.config = std::move(*config);
    building.admin = Connect("");
    if (CanMount()) building.mount = std::make_unique<MountProcess>(*building.cluster);
  }
  void TearDown() override {
    building.mount.reset();
    building.admin.reset();
    building.cluster.reset();
  }

  static std::shared_ptr<dfs::FileSystem> Connect(const std::string& user) {
    auto options = dfs::ClientOptions::FromConfig(*building.config);
    CHECK(options.ok()) << options.status();
    if (!user.empty()) options->user = user;
    auto fs = dfs::FileSystem::Connect(*options);
    CHECK(fs.ok()) << fs.status();
    return *fs;
  }
  static net::Endpoint Address(const config::Setting<std::string>& setting) {
    const auto address = net::ParseEndpoint(building.config->Get(setting));
    CHECK(address.ok()) << address.status();
    return *address;
  }

  static inline Building building;
};

[[maybe_unused]] const auto* const kStage = ::testing::AddGlobalTestEnvironment(new Stage);

}  // namespace

Status FromDoor(int number, const std::string& said) {
  for (uint16_t code = 1; code <= static_cast<uint16_t>(kLastCode); ++code) {
    if (ErrnoOf(Code{code}) == number) return Status(Code{code}, said);
  }
  return Internal("errno " + std::to_string(number) + ": " + said);
}

std::string DoorName(Door door) {
  switch (door) {
    case Door::kCpp: return "Cpp";
    case Door::kWebHdfs: return "WebHDFS";
    case Door::kC: return "C";
    case Door::kFuse: return "FUSE";
  }
  return "";
}

std::vector<Door> AllDoors() {
  std::vector<Door> doors = {Door::kCpp, Door::kWebHdfs, Door::kC};
  if (CanMount()) doors.push_back(Door::kFuse);
  return doors;
}

std::unique_ptr<Subject> OpenDoor(Door door, const std::string& user) {
  switch (door) {
    case Door::kCpp: return OpenCpp(Stage::Connect(user));
    case Door::kWebHdfs: return OpenWebHdfs(Stage::Address(dfs::kNameNodeHttpAddress), user.empty() ? LoginName() : user);
    case Door::kC: return OpenC(Stage::Address(dfs::kNameNodeAddress), user);
    case Door::kFuse: return OpenFuse(Stage::building.mount->path(), user);
  }
  return nullptr;
}

dfs::FileSystem& Admin() { return *Stage::building.admin; }

}  // namespace tusk::testing
