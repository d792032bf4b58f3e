// The keeper is a thread of its own, because a child process dies with the thread that started it.
#include "mapreduce/tasktracker/task_host.h"

#include <glog/logging.h>
#include <pthread.h>
#include <signal.h>
#include <sys/socket.h>

#include "common/net/message_stream.h"
#include "common/process/exit_status.h"
#include "mapreduce/protocol/tasktracker.capnp.h"

namespace tusk::mr::tasktracker {
namespace {

constexpr size_t kMaxEventBytes = 1 << 20;

// The host is killed by its own number too, because the job's code may have left the group.
void KillHostAndGroup(pid_t pid) {
  ::kill(-pid, SIGKILL);
  ::kill(pid, SIGKILL);
}

}  // namespace

TaskHost::TaskHost(LoopThread& loop, ProcessSpec spec, Listener listener)
    : loop_(loop), spec_(std::move(spec)), listener_(std::move(listener)), log_(spec_.log) {}

TaskHost::~TaskHost() { Join(); }

void TaskHost::Start() {
  keeper_ = std::thread([self = shared_from_this()]() mutable {
    ::pthread_setname_np(::pthread_self(), "task-host");
    self->Keep();
    // The last reference must not be this thread's: it would join itself. The loop, or the owner that joins, drops it.
    auto& loop = self->loop_;
    loop.Post([self = std::move(self)] {});
  });
}

void TaskHost::Join() {
  if (keeper_.joinable() && keeper_.get_id() != std::this_thread::get_id()) keeper_.join();
}

void TaskHost::Keep() {
  std::string why;
  bool has_log = false;
  auto process = Spawn(spec_);
  if (!process.ok()) {
    why = process.status().message();
  } else {
    const pid_t pid = process->pid;
    // The loop writes to this socket, and must not hang on a host that has stopped reading.
    const timeval patience{.tv_sec = 1, .tv_usec = 0};
    ::setsockopt(process->control.fd(), SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
    bool keep = true;
    {
      const std::lock_guard lock(mutex_);
      pid_ = pid;
      control_ = std::move(process->control);
      keep = !destroyed_;
    }
    std::string said;
    if (keep) said = ReadEvents();
    // The group is killed before its leader is reaped: until then its number cannot belong to anybody else.
    KillHostAndGroup(pid);
    const auto end = process::Wait(pid);
    const std::lock_guard lock(mutex_);
    pid_ = -1;
    const std::string how = end.ok() ? end->Describe() : "has ended: " + end.status().message();
    why = destroyed_ ? destroy_reason_ : "the job's binary " + (said.empty() ? how : said);
    has_log = !destroyed_;
  }
  loop_.Post([self = shared_from_this(), why, has_log] {
    self->ended_ = true;
    self->listener_.ended(has_log ? why + "; see " + self->log_ : why);
  });
}

// Until the line breaks. Not empty: what the host, or the line, said last.
std::string TaskHost::ReadEvents() {
  for (;;) {
    auto message = net::ReadMessage(control_, kMaxEventBytes);
    if (!message.ok()) return {};
    try {
      const auto event = message->As<wire::HostEvent>();
      switch (event.which()) {
        case wire::HostEvent::READY: loop_.Post([self = shared_from_this()] { self->OnReady(); }); break;
        case wire::HostEvent::STARTED: {
          auto id = FromWire(event.getStarted().getAttempt());
          if (!id.ok()) return "sent a broken event: " + id.status().message();
          loop_.Post([self = shared_from_this(), id = *id] { self->listener_.started(id); });
          break;
        }
        case wire::HostEvent::EXITED: {
          auto id = FromWire(event.getExited().getAttempt());
          if (!id.ok()) return "sent a broken event: " + id.status().message();
          std::string how = event.getExited().getReason().cStr();
          if (how.empty()) how = process::ExitStatus{event.getExited().getExitCode(), event.getExited().getSignal()}.Describe();
          if (const auto place = event.getExited().getPlace(); place.size() > 0) how += std::string(" at ") + place.cStr();
          loop_.Post([self = shared_from_this(), id = *id, how = std::move(how)] { self->listener_.exited(id, how); });
          break;
        }
        case wire::HostEvent::FAILED: return "cannot go on: " + std::string(event.getFailed().cStr(), event.getFailed().size());
      }
    } catch (const kj::Exception& e) {
      return std::string("sent a broken event: ") + e.getDescription().cStr();
    }
  }
}

void TaskHost::OnReady() {
  ready_ = true;
  if (std::exchange(ending_job_, false)) {
    waiting_.clear();
    // The function is copied because it replaces the listener.
    const std::function<void()> idle = listener_.idle;
    return idle();
  }
  for (const auto& [order, attempt] : std::exchange(waiting_, {})) Write(order, attempt);
}

void TaskHost::EndJob() {
  ready_ = false;
  ending_job_ = true;
  Write(Order::kEndJob, {});
}

void TaskHost::Reassign(Listener listener, std::string log) {
  listener_ = std::move(listener);
  log_ = std::move(log);
}

void TaskHost::Launch(const AttemptId& attempt) { SendOrQueue(Order::kLaunch, attempt); }
void TaskHost::KillAttempt(const AttemptId& attempt) { SendOrQueue(Order::kKill, attempt); }

void TaskHost::SendOrQueue(Order order, const AttemptId& attempt) {
  if (ended_) return;
  if (ready_) {
    Write(order, attempt);
  } else {
    waiting_.emplace_back(order, attempt);
  }
}

void TaskHost::Write(Order order, const AttemptId& attempt) {
  capnp::MallocMessageBuilder message;
  auto command = message.initRoot<wire::HostCommand>();
  if (order == Order::kEndJob) {
    command.setExit();
  } else {
    ToWire(attempt, order == Order::kLaunch ? command.initLaunch() : command.initKill());
  }
  // A hundred bytes into a socket pair: never blocks while the host reads. A broken line is the keeper's to notice.
  const Status status = net::WriteMessage(control_, message);
  if (!status.ok()) LOG(WARNING) << "task host with the log " << log_ << ": " << status;
  if (status.code() == Code::kDeadlineExceeded) Destroy("the job's binary does not read the TaskTracker's commands");
}

bool TaskHost::destroyed() {
  const std::lock_guard lock(mutex_);
  return destroyed_;
}

void TaskHost::Destroy(std::string reason) {
  const std::lock_guard lock(mutex_);
  if (std::exchange(destroyed_, true)) return;
  destroy_reason_ = std::move(reason);
  if (pid_ > 0) KillHostAndGroup(pid_);
}

}  // namespace tusk::mr::tasktracker
