// The doors, all to one cluster that runs as long as the program.
//
// Thread: one. Owner: this process's; the cluster, and the process of the mount, end with it.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tests/integration/conformance/subject.h"

namespace tusk::testing {

enum class Door { kCpp, kWebHdfs, kC, kFuse };
std::string DoorName(Door door);                 // "Cpp": of test names
std::vector<Door> AllDoors();                    // the mount only for root, where /dev/fuse is
inline constexpr const char* kOther = "nobody";  // a user of every machine; who runs the test is the superuser

// The file system through a door, as this user sees it; empty: as the superuser.
std::unique_ptr<Subject> OpenDoor(Door door, const std::string& user);
dfs::FileSystem& Admin();  // the superuser's own client: makes ready what a case begins with

// Of the bodies.
std::unique_ptr<Subject> OpenCpp(std::shared_ptr<dfs::FileSystem> fs);
std::unique_ptr<Subject> OpenWebHdfs(const net::Endpoint& address, const std::string& user);
std::unique_ptr<Subject> OpenC(const net::Endpoint& namenode, const std::string& user);
std::unique_ptr<Subject> OpenFuse(const std::string& mount_point, const std::string& user);

}  // namespace tusk::testing
