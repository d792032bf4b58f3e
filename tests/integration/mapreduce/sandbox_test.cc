// The sandbox as older or more restricted kernels would apply it. tests/system/cluster/safety/test_confinement.py tries a whole cluster.
#include "mapreduce/tasktracker/sandbox.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "common/net/local_socket.h"
#include "mapreduce/tasktracker/host_process.h"

namespace tusk::mr::tasktracker {
namespace {

// Prints what it can do to the files, sockets and process of this test.
constexpr char kSandboxProbe[] = R"(
import os, resource, socket, sys
outside, parent = sys.argv[1], int(sys.argv[2])
def connect(address): socket.socket(socket.AF_UNIX).connect(address)
def own_files():
    os.makedirs("a/b"); open("a/b/file", "w").write("x"); os.rename("a/b/file", "file"); os.chmod("file", 0o755)
attempts = {
    "own-files": own_files,
    "socket-pair": socket.socketpair,
    "read": lambda: open(outside + "/secret"),
    "write": lambda: open(outside + "/secret", "a"),
    "list": lambda: os.listdir(outside),
    "link": lambda: os.link(outside + "/secret", "link"),
    "truncate": lambda: os.truncate(outside + "/secret", 0),
    "chmod": lambda: os.chmod(outside + "/secret", 0o600),
    "signal": lambda: os.kill(parent, 0),
    "limit": lambda: resource.prlimit(parent, resource.RLIMIT_CORE),
    "memory": lambda: open(f"/proc/{parent}/mem"),
    "socket": lambda: connect(outside + "/socket"),
    "abstract-socket": lambda: connect("\0" + outside),
    "capability": lambda: os.chroot("."),
}
for name, attempt in attempts.items():
    try:
        attempt()
        print(name, end=" ")
    except OSError:
        pass
)";

std::string WhatASandboxAllows(const KernelSupport& kernel) {
  std::string root = std::filesystem::canonical(std::filesystem::temp_directory_path()) / "tusk-sandbox-XXXXXX";
  EXPECT_NE(::mkdtemp(root.data()), nullptr);
  std::filesystem::create_directory(root + "/job");
  std::ofstream(root + "/secret") << "secret";
  const auto socket = net::ListenLocal(root + "/socket", 0600, 8), abstract_socket = net::ListenLocal("@" + root, 0, 8);
  EXPECT_TRUE(socket.ok() && abstract_socket.ok());
  ProcessSpec spec;
  spec.binary = "/usr/bin/python3";
  spec.arguments = {"-ISc", kSandboxProbe, root, std::to_string(::getpid())};
  spec.directory = root + "/job";
  spec.log = root + "/log";
  spec.sandbox = std::make_shared<const Sandbox>(
      kernel,
      std::vector<PathGrant>{{"/usr"}, {"/proc"}, {"/dev/null", PathAccess::kDevice}, {spec.directory, PathAccess::kWrite}});
  const auto process = Spawn(spec);
  if (process.ok()) ::waitpid(process->pid, nullptr, 0);
  std::ifstream log(spec.log);
  const std::string allowed(std::istreambuf_iterator<char>(log), {});
  std::filesystem::remove_all(root);
  return process.ok() ? allowed : process.status().message();
}

TEST(Sandbox, ConfinesFullyWithEveryLandlockVersionSinceDebian12) {
  KernelSupport kernel = ProbeKernel();
  if (kernel.landlock_abi < 2 || kernel.namespaces == Namespaces::kNone) GTEST_SKIP() << "needs Landlock and namespaces";
  for (; kernel.landlock_abi >= 2; --kernel.landlock_abi)
    EXPECT_EQ(WhatASandboxAllows(kernel), "own-files socket-pair ") << "ABI " << kernel.landlock_abi;
}

TEST(Sandbox, LeavesOnlyFileModesOpenWithoutNamespaces) {
  KernelSupport kernel{.landlock_abi = ProbeKernel().landlock_abi, .seccomp = true};
  if (kernel.landlock_abi < 6) GTEST_SKIP() << "needs Landlock ABI 6";
  for (; kernel.landlock_abi >= 6; --kernel.landlock_abi)
    EXPECT_EQ(WhatASandboxAllows(kernel), "own-files socket-pair chmod ") << "ABI " << kernel.landlock_abi;
}

TEST(Sandbox, AllowsEverythingButCapabilitiesOnAKernelWithoutSupport) {
  EXPECT_EQ(WhatASandboxAllows({}).find("own-files socket-pair read write list link truncate chmod signal limit "), 0u);
}

}  // namespace
}  // namespace tusk::mr::tasktracker
