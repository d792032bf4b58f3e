#include "mapreduce/jobtracker/state/entry.h"

#include <capnp/message.h>
#include <capnp/serialize.h>
#include <kj/array.h>
#include <kj/exception.h>
#include <kj/io.h>

#include <array>
#include <cstring>

#include "mapreduce/jobtracker/state/journal.capnp.h"
#include "mapreduce/jobtracker/state/spec_fields.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr uint32_t kNoEventsAtLaunch = 0xffffffff;

template <class... F>
struct Overloaded : F... {
  using F::operator()...;
};
template <class... F>
Overloaded(F...) -> Overloaded<F...>;

void Put(const AttemptId& from, journal::Attempt::Builder to) {
  to.setJob(AsText(from.task.job));
  to.setReduce(from.task.kind == TaskKind::kReduce);
  to.setTask(from.task.index);
  to.setAttempt(from.attempt);
}

AttemptId Get(journal::Attempt::Reader from) {
  return {{Str(from.getJob()), from.getReduce() ? TaskKind::kReduce : TaskKind::kMap, from.getTask()}, from.getAttempt()};
}

void Put(const TaskSucceeded& from, journal::TaskSucceeded::Builder to) {
  Put(from.attempt, to.initAttempt());
  to.setTracker(AsText(from.tracker));
  to.setHost(AsText(from.host));
  to.setShufflePort(from.shuffle_port);
  to.setStartedMs(from.started_ms);
  to.setEventsAtLaunch(from.events_at_launch.value_or(kNoEventsAtLaunch));
  to.setReduceSlots(from.reduce_slots.value_or(0));
  auto output = to.initOutput();
  output.setFile(AsText(from.output.file));
  output.setName(AsText(from.output.name));
  output.setRecords(from.output.records);
  output.setBytes(from.output.bytes);
  auto bytes = output.initPartitionBytes(static_cast<unsigned>(from.output.partition_bytes.size()));
  for (unsigned i = 0; i < bytes.size(); ++i) bytes.set(i, from.output.partition_bytes[i]);
  SetNamedFiles(from.output.named, output);
  output.setDigest(from.output.digest);
  HotToWire(from.output.hot, output);
  auto counters = to.initCounters(static_cast<unsigned>(from.counters.size()));
  unsigned next = 0;
  for (const auto& [name, value] : from.counters) {
    counters[next].setName(AsText(name));
    counters[next++].setValue(value);
  }
}

TaskSucceeded Get(journal::TaskSucceeded::Reader from) {
  TaskSucceeded fact{
      Get(from.getAttempt()), Str(from.getTracker()), Str(from.getHost()), from.getShufflePort(), from.getStartedMs(), {}, {}};
  if (from.getEventsAtLaunch() != kNoEventsAtLaunch) fact.events_at_launch = from.getEventsAtLaunch();
  auto output = from.getOutput();
  fact.output.file = Str(output.getFile());
  fact.output.name = Str(output.getName());
  fact.output.records = output.getRecords();
  fact.output.bytes = output.getBytes();
  for (uint64_t bytes : output.getPartitionBytes()) fact.output.partition_bytes.push_back(bytes);
  fact.output.named = NamedFilesOf(output);
  fact.output.digest = output.getDigest();
  fact.output.hot = HotFromWire(output);
  for (auto counter : from.getCounters()) fact.counters[Str(counter.getName())] = counter.getValue();
  return fact;
}

void Put(const std::string& tracker, const Drain& from, journal::Drain::Builder to) {
  to.setTracker(AsText(tracker));
  to.setDeadlineMs(from.deadline_ms);
  to.setFollowsDatanode(from.follows_datanode);
}

Drain Get(journal::Drain::Reader from) { return {from.getDeadlineMs(), from.getFollowsDatanode()}; }

void Put(const std::optional<std::string>& from, journal::Queues::Builder to) {
  to.setIsDefined(from.has_value());
  if (from) to.setText(AsText(*from));
}

std::optional<std::string> Get(journal::Queues::Reader from) {
  return from.getIsDefined() ? std::optional(Str(from.getText())) : std::nullopt;
}

void Put(const Started& from, journal::Started::Builder to) {
  to.setIdentifier(from.identifier);
  auto trackers = to.initTrackers(static_cast<unsigned>(from.trackers.size()));
  for (unsigned i = 0; i < trackers.size(); ++i) trackers.set(i, AsText(from.trackers[i]));
  auto drains = to.initDrains(static_cast<unsigned>(from.drains.size()));
  unsigned next = 0;
  for (const auto& [tracker, drain] : from.drains) Put(tracker, drain, drains[next++]);
  Put(from.queues, to.initQueues());
}

Started Get(journal::Started::Reader from) {
  Started fact{from.getIdentifier(), {}, {}, Get(from.getQueues())};
  for (auto name : from.getTrackers()) fact.trackers.push_back(Str(name));
  for (auto drain : from.getDrains()) fact.drains[Str(drain.getTracker())] = Get(drain);
  return fact;
}

void PutFact(const Fact& fact, journal::Entry::Builder to) {
  if (std::holds_alternative<DrainChanged>(fact) || std::holds_alternative<QueuesChanged>(fact)) to.setJobForgotten("");
  std::visit(Overloaded{[&](const Started& f) { Put(f, to.initStarted()); },
                        [&](const Submitted& f) {
                          auto submitted = to.initSubmitted();
                          submitted.setId(AsText(f.id));
                          submitted.setToken(AsText(f.token));
                          WriteSpec(f.spec, f.spec.split_table, submitted.initSpec());
                        },
                        [&](const TaskSucceeded& f) { Put(f, f.reduce_slots ? to.initMapSucceeded() : to.initTaskSucceeded()); },
                        [&](const AttemptEnded& f) {
                          auto ended = to.initAttemptEnded();
                          Put(f.attempt, ended.initAttempt());
                          ended.setTracker(AsText(f.tracker));
                          ended.setFailed(f.failed);
                          ended.setMessage(AsText(f.message));
                          ended.setStartedMs(f.started_ms);
                        },
                        [&](const CommitGranted& f) {
                          auto granted = to.initCommitGranted();
                          Put(f.attempt, granted.initAttempt());
                          granted.setTracker(AsText(f.tracker));
                        },
                        [&](const OutputLost& f) {
                          auto lost = to.initOutputLost();
                          Put(f.attempt, lost.initAttempt());
                          lost.setFailed(f.failed);
                          lost.setReason(AsText(f.reason));
                        },
                        [&](const JobKilled& f) {
                          auto killed = to.initJobKilled();
                          killed.setJob(AsText(f.job));
                          killed.setReason(AsText(f.reason));
                        },
                        [&](const JobCommitted& f) {
                          auto committed = to.initJobCommitted();
                          committed.setJob(AsText(f.job));
                          committed.setFailure(AsText(f.failure));
                        },
                        [&](const JobForgotten& f) { to.setJobForgotten(AsText(f.job)); },
                        [&](const TrackerJoined& f) { to.setTrackerJoined(AsText(f.name)); },
                        [&](const TrackerLost& f) { to.setTrackerLost(AsText(f.name)); },
                        [&](const DrainChanged& f) {
                          if (f.drain) return Put(f.tracker, *f.drain, to.initDrainOrdered());
                          to.setDrainEnded(AsText(f.tracker));
                        },
                        [&](const QueuesChanged& f) { Put(f.queues, to.initQueuesChanged()); },
                        [&](const PriorityChanged& f) {
                          auto changed = to.initPriorityChanged();
                          changed.setJob(AsText(f.job));
                          changed.setPriority(AsText(f.priority));
                        }},
             fact);
}

Result<Fact> GetFact(journal::Entry::Reader from) {
  if (from.hasDrainOrdered()) return Fact(DrainChanged{Str(from.getDrainOrdered().getTracker()), Get(from.getDrainOrdered())});
  if (from.hasDrainEnded()) return Fact(DrainChanged{Str(from.getDrainEnded()), std::nullopt});
  if (from.hasQueuesChanged()) return Fact(QueuesChanged{Get(from.getQueuesChanged())});
  switch (from.which()) {
    case journal::Entry::STARTED: return Fact(Get(from.getStarted()));
    case journal::Entry::SUBMITTED: {
      auto f = from.getSubmitted();
      Result<JobSpec> spec = ReadSpec(f.getSpec());
      if (!spec.ok()) return Corruption("a journal entry cannot be read: " + spec.status().message());
      return Fact(Submitted{Str(f.getId()), Str(f.getToken()), std::move(*spec)});
    }
    case journal::Entry::TASK_SUCCEEDED: return Fact(Get(from.getTaskSucceeded()));
    case journal::Entry::MAP_SUCCEEDED: {
      TaskSucceeded fact = Get(from.getMapSucceeded());
      fact.reduce_slots = from.getMapSucceeded().getReduceSlots();
      return Fact(std::move(fact));
    }
    case journal::Entry::ATTEMPT_ENDED: {
      auto f = from.getAttemptEnded();
      return Fact(AttemptEnded{Get(f.getAttempt()), Str(f.getTracker()), f.getFailed(), Str(f.getMessage()), f.getStartedMs()});
    }
    case journal::Entry::COMMIT_GRANTED:
      return Fact(CommitGranted{Get(from.getCommitGranted().getAttempt()), Str(from.getCommitGranted().getTracker())});
    case journal::Entry::OUTPUT_LOST: {
      auto f = from.getOutputLost();
      return Fact(OutputLost{Get(f.getAttempt()), f.getFailed(), Str(f.getReason())});
    }
    case journal::Entry::JOB_KILLED:
      return Fact(JobKilled{Str(from.getJobKilled().getJob()), Str(from.getJobKilled().getReason())});
    case journal::Entry::JOB_COMMITTED:
      return Fact(JobCommitted{Str(from.getJobCommitted().getJob()), Str(from.getJobCommitted().getFailure())});
    case journal::Entry::JOB_FORGOTTEN: return Fact(JobForgotten{Str(from.getJobForgotten())});
    case journal::Entry::TRACKER_JOINED: return Fact(TrackerJoined{Str(from.getTrackerJoined())});
    case journal::Entry::TRACKER_LOST: return Fact(TrackerLost{Str(from.getTrackerLost())});
    case journal::Entry::PRIORITY_CHANGED:
      return Fact(PriorityChanged{Str(from.getPriorityChanged().getJob()), Str(from.getPriorityChanged().getPriority())});
  }
  return Corruption("a journal entry holds fact number " + std::to_string(static_cast<int>(from.which())) +
                    ", which this version does not know; start the version that wrote it");
}

}  // namespace

std::string_view JobOf(const Fact& fact) {
  return std::visit(
      [](const auto& f) -> std::string_view {
        if constexpr (requires { f.attempt; }) {
          return f.attempt.task.job;
        } else if constexpr (requires { f.job; }) {
          return f.job;
        } else if constexpr (requires { f.id; }) {
          return f.id;
        } else {
          return {};
        }
      },
      fact);
}

std::vector<std::byte> Encode(const Entry& entry) {
  // The builder would allocate 8 KiB, which is slow in a large heap.
  constexpr size_t kUsualWords = 512;
  alignas(capnp::word) std::array<std::byte, kUsualWords * sizeof(capnp::word)> scratch{};
  capnp::MallocMessageBuilder message(kj::arrayPtr(reinterpret_cast<capnp::word*>(scratch.data()), kUsualWords));
  auto root = message.initRoot<journal::Entry>();
  root.setTimeMs(entry.time_ms);
  PutFact(entry.fact, root);
  std::vector<std::byte> out(capnp::computeSerializedSizeInWords(message) * sizeof(capnp::word));
  kj::ArrayOutputStream stream(kj::arrayPtr(reinterpret_cast<kj::byte*>(out.data()), out.size()));
  capnp::writeMessage(stream, message);
  return out;
}

Result<Entry> Decode(std::span<const std::byte> payload) {
  if (payload.empty() || payload.size() % sizeof(capnp::word) != 0) {
    return Corruption("a journal entry of " + std::to_string(payload.size()) + " bytes is not a whole message");
  }
  // The log's buffer need not be aligned for a reader in place.
  auto words = kj::heapArray<capnp::word>(payload.size() / sizeof(capnp::word));
  std::memcpy(words.begin(), payload.data(), payload.size());
  try {
    capnp::ReaderOptions options;
    options.traversalLimitInWords = 8 * words.size() + 1024;
    capnp::FlatArrayMessageReader message(words, options);
    auto root = message.getRoot<journal::Entry>();
    auto fact = GetFact(root);
    if (!fact.ok()) return fact.status();
    return Entry{root.getTimeMs(), std::move(*fact)};
  } catch (const kj::Exception& e) {
    return Corruption(std::string("a journal entry cannot be read: ") + e.getDescription().cStr());
  }
}

}  // namespace tusk::mr::jobtracker
