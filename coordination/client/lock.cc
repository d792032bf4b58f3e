// A lock's epoch is the zxid that created its holder's node. It grows also when the queue is deleted and made again, which the
// nodes' numbers do not. The nodes' names have a random part: against a ZooKeeper a fence is a check of the holder's node by
// name, which must not come again.
#include "coordination/client/lock.h"

#include <algorithm>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kMaxFollowWait{20'000};
constexpr std::chrono::milliseconds kGlance{300};

}  // namespace

Result<std::unique_ptr<Lock>> Lock::Take(NativeClient& client, const std::string& path, const Options& options) {
  const auto until = std::chrono::steady_clock::now() + options.patience;
  std::unique_ptr<Lock> lock(new Lock(client, path));  // leaves the queue when this fails
  TUSK_TRY(lock->Join(options));
  TUSK_TRY(lock->AwaitTurn(until));
  return lock;
}

Lock::~Lock() { (void)Release(); }

// The containers may go again before the node is in them.
Status Lock::Join(const Options& options) {
  // A ZooKeeper's fence looks for this name, so it must not come again when the queue was deleted and made anew.
  const std::string name = "lock-" + std::to_string(SecureRandom64() >> 32) + "-", node = path_ + "/" + name;
  Operation join = ToCreate(node, options.who, CreateMode::kEphemeralSequential);
  if (options.delay.count() > 0) join.ttl = options.delay.count();
  for (;;) {
    auto joined = client_.Change(join);
    if (joined.ok()) {
      node_ = joined->results[0].path;
      epoch_ = joined->results[0].stat.czxid;
      return OkStatus();
    }
    if (joined.status().code() == Code::kUnavailable) {
      TUSK_TRY(FindLostAnswer(name, joined.status()));
      if (!node_.empty()) return OkStatus();
    } else if (joined.status().code() == Code::kNotFound) {
      TUSK_TRY(MakeQueue());
    } else {
      return joined.status();
    }
  }
}

// A ZooKeeper may have made the node although the connection broke: left alone, it would keep everybody out while this client
// lives.
Status Lock::FindLostAnswer(const std::string& name, const Status& lost) {
  if (!client_.Alive().ok()) return lost;
  const auto queue = client_.Children(path_);
  if (queue.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(queue.status());
  for (const auto& [child, zxid] : queue->children) {
    if (!child.starts_with(name)) continue;
    node_ = path_ + "/" + child;
    epoch_ = zxid;
  }
  return OkStatus();
}

Status Lock::MakeQueue() {
  const size_t top = path_.find('/', 1);
  for (size_t end = top;; end = path_.find('/', end + 1)) {
    const std::string above = path_.substr(0, end);
    const Status made = client_.Change(ToCreate(above, "", CreateMode::kContainer)).status();
    // What is missing above the topmost is the root that the client was given.
    const bool may_have_gone = made.code() == Code::kNotFound && end != top;
    if (!made.ok() && made.code() != Code::kAlreadyExists && !may_have_gone) return made;
    if (end == std::string::npos) return OkStatus();
  }
}

// Behind the node just before its own, so that an end wakes one and not all.
// Source: the lock recipe of ZooKeeper's documentation.
Status Lock::AwaitTurn(std::chrono::steady_clock::time_point until) {
  const std::string name = node_.substr(path_.size() + 1);
  for (;;) {
    TUSK_ASSIGN(const Listing queue, client_.Children(path_));
    const auto own =
        std::find_if(queue.children.begin(), queue.children.end(), [&](const auto& one) { return one.name == name; });
    if (own == queue.children.end()) return Aborted("somebody deleted " + node_ + " while it waited for its turn");
    if (own == queue.children.begin()) return OkStatus();
    const std::string before = path_ + "/" + std::prev(own)->name;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - std::chrono::steady_clock::now());
    if (left.count() <= 0) return DeadlineExceeded("others had the lock " + path_ + " all the time");
    TUSK_TRY(client_.Await({before, node_}, queue.zxid, std::min(left, kMaxFollowWait)));
  }
}

Status Lock::Held() {
  TUSK_TRY(client_.Alive());
  const auto node = client_.Get(node_, kGlance);
  if (node.status().code() == Code::kNotFound) return Aborted("somebody deleted " + node_ + ", and with it the lock");
  return client_.Alive();
}

Status Lock::Release() {
  if (node_.empty()) return OkStatus();
  const std::string node = std::exchange(node_, {});
  Status released;
  do {
    released = client_.Change(ToDelete(node)).status();
  } while (released.code() == Code::kUnavailable && client_.Alive().ok());  // else it stays as long as the client
  return released.code() == Code::kNotFound ? OkStatus() : released;
}

}  // namespace tusk::coordination
