// Another process of this program, with other words: it can be killed, and started again as it was. It ends with this one.
//
// Thread: one.
#pragma once

#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <string>
#include <utility>
#include <vector>

namespace tusk::stream {

class OwnProcess {
 public:
  explicit OwnProcess(std::vector<std::string> words) : words_(std::move(words)) { Start(); }
  OwnProcess(const OwnProcess&) = delete;
  ~OwnProcess() { Kill(); }
  void Start() {
    std::vector<char*> argv = {const_cast<char*>("own")};
    for (const std::string& word : words_) argv.push_back(const_cast<char*>(word.c_str()));
    argv.push_back(nullptr);
    pid_ = ::fork();
    if (pid_ != 0) return;
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    ::execv("/proc/self/exe", argv.data());
    ::_exit(127);
  }
  void Kill() {
    if (pid_ <= 0) return;
    ::kill(pid_, SIGKILL);
    ::waitpid(pid_, nullptr, 0);
    pid_ = -1;
  }
  bool Runs() {
    if (pid_ > 0 && ::waitpid(pid_, &end_, WNOHANG) == pid_) pid_ = -1;
    return pid_ > 0;
  }
  bool succeeded() const { return pid_ < 0 && WIFEXITED(end_) && WEXITSTATUS(end_) == 0; }  // if it does not run

 private:
  const std::vector<std::string> words_;
  pid_t pid_ = -1;
  int end_ = -1;
};

}  // namespace tusk::stream
