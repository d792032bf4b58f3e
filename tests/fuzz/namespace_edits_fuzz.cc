// Entries of the NameNode's log: read back by ReplayEdits and applied to a namespace, twice, with the same result.
//
// An input is a row of messages, each behind its length. Edits whose paths are not normal are not applied: the service never
// writes them. All else is: an edit that makes no sense must be answered with a status and change nothing but the kept answer.
#include <capnp/serialize.h>
#include <glog/logging.h>
#include <kj/exception.h>

#include "coordination/log/memory_log.h"
#include "dfs/namenode/namespace/namespace.h"
#include "dfs/protocol/atomic_change_wire.h"
#include "dfs/protocol/path.h"
#include "tests/fuzz/new_namespace.h"
#include "tests/fuzz/seeds.h"
#include "tests/harness/local_replication.h"

namespace tusk::fuzz {
namespace {

using namespace dfs::namenode;  // NOLINT(google-build-using-namespace)
using coordination::EntryType;
namespace edit = dfs::edit;

constexpr size_t kMaxEdits = 64;

std::string_view Text(capnp::Data::Reader data) { return {reinterpret_cast<const char*>(data.begin()), data.size()}; }

bool IsNormal(capnp::Data::Reader data) {
  const std::string_view path = Text(data);
  const auto normal = dfs::NormalizePath(path);
  return normal.ok() && *normal == path;
}

bool IsName(capnp::Data::Reader data) {
  const std::string_view name = Text(data);
  const auto path = dfs::NormalizePath("/" + std::string(name));
  return !name.empty() && path.ok() && dfs::PathName(*path) == name;
}

bool IsRelativePath(capnp::Data::Reader data) {
  const std::string path = "/" + std::string(Text(data));
  const auto normal = dfs::NormalizePath(path);
  return data.size() > 0 && normal.ok() && *normal == path;
}

// Whether the service could have written it.
bool CouldBeWritten(edit::Edit::Reader edit) {
  if (edit.getTimeMs() < 0 || edit.getTimeMs() > int64_t{1} << 60) return false;
  switch (edit.which()) {
    case edit::Edit::MKDIRS: return IsNormal(edit.getMkdirs().getPath());
    case edit::Edit::CREATE: return IsNormal(edit.getCreate().getPath());
    case edit::Edit::RENAME: return IsNormal(edit.getRename().getFrom()) && IsNormal(edit.getRename().getTo());
    case edit::Edit::RENAME_ALL:
      for (const auto step : edit.getRenameAll().getSteps()) {
        if (!IsNormal(step.getFrom()) || !IsNormal(step.getTo())) return false;
      }
      return true;
    case edit::Edit::DELETE: {
      const auto trash = edit.getDelete().getTrash();
      return IsNormal(edit.getDelete().getPath()) && (trash.size() == 0 || IsNormal(trash));
    }
    case edit::Edit::SET_REPLICATION: return IsNormal(edit.getSetReplication().getPath());
    case edit::Edit::SET_TIMES: return IsNormal(edit.getSetTimes().getPath());
    case edit::Edit::PUBLISH: {
      const auto publish = edit.getPublish();
      for (const auto move : publish.getMoves()) {
        const bool is_named = publish.getInherits() ? IsRelativePath(move.getName()) : IsName(move.getName());
        if (!IsNormal(move.getFrom()) || !is_named) return false;
      }
      for (const auto marker : publish.getMarkers()) {
        if (!IsName(marker)) return false;
      }
      return IsNormal(publish.getDirectory()) &&
             (publish.getDeleteTree().size() == 0 || (IsNormal(publish.getDeleteTree()) && publish.getDeleteTree().size() > 1));
    }
    case edit::Edit::CREATE_SYMLINK:
      return IsNormal(edit.getCreateSymlink().getPath()) && dfs::CheckLinkTarget(Text(edit.getCreateSymlink().getTarget())).ok();
    case edit::Edit::SET_ACCESSED: return true;
    case edit::Edit::APPEND: return IsNormal(edit.getAppend().getPath());
    case edit::Edit::TRUNCATE: return IsNormal(edit.getTruncate().getPath());
    case edit::Edit::CONCAT: {
      const auto concat = edit.getConcat();
      for (const auto source : concat.getSources()) {
        if (!IsNormal(source)) return false;
      }
      return IsNormal(concat.getTarget());
    }
    case edit::Edit::RESTORE_INODES:
      for (const auto entry : edit.getRestoreInodes().getEntries()) {
        const auto inode = DecodeInode(Text(entry.getRecord()));
        if (!IsNormal(entry.getPath()) || !inode) return false;
        if (!inode->symlink.empty() && !dfs::CheckLinkTarget(inode->symlink).ok()) return false;
      }
      return true;
    case edit::Edit::SET_USER_QUOTA: return IsName(edit.getSetUserQuota().getUser());
    case edit::Edit::SET_ERASURE_POLICY: return IsNormal(edit.getSetErasurePolicy().getPath());
    case edit::Edit::BEGIN_STRIPE:
    case edit::Edit::COMMIT_STRIPE:
    case edit::Edit::DISSOLVE_STRIPES:
    case edit::Edit::DROP_STRIPES:
    case edit::Edit::SET_OPERATOR_STATE:
    case edit::Edit::RAISE_FENCE:
    case edit::Edit::NOTE_SYNCED:
    case edit::Edit::COUNT_OWNERS: return true;
    case edit::Edit::UNUSED16: return false;
    default: return edit.which() <= edit::Edit::RECLAIM;
  }
}

std::vector<std::string_view> Messages(std::string_view input) {
  std::vector<std::string_view> messages;
  while (input.size() >= 2 && messages.size() < kMaxEdits) {
    const size_t size = std::min<size_t>(GetAt<uint16_t>(input, 0), input.size() - 2);
    messages.push_back(input.substr(2, size));
    input.remove_prefix(2 + size);
  }
  return messages;
}

// Whether it is a message that can be read to its end and could have been written. Walked with a limit of its own: a list of half
// a billion empty elements takes a few bytes.
bool Readable(std::string_view bytes) {
  auto words = kj::heapArray<capnp::word>(bytes.size() / sizeof(capnp::word));
  if (words.size() == 0 || bytes.size() % sizeof(capnp::word) != 0) return false;
  std::memcpy(words.begin(), bytes.data(), bytes.size());
  try {
    capnp::ReaderOptions options;
    options.traversalLimitInWords = 32 * words.size() + 1024;
    capnp::FlatArrayMessageReader reader(words, options);
    const auto edit = reader.getRoot<edit::Edit>();
    (void)edit.toString().flatten();
    return edit.getVersion() == kEditVersion && CouldBeWritten(edit);
  } catch (const kj::Exception&) {
    return false;
  }
}

// A row of messages as they are: Replay answers kCorruption at the first that is none.
void CheckReplay(std::string_view bytes) {
  auto log = coordination::OpenMemoryLog();
  CHECK(log->Append(1, EntryType::kData, Bytes(bytes), [](Status) {}).ok());
  const Status replayed = ReplayEdits(*log, 0, [&](coordination::LogIndex, edit::Edit::Reader edit) {
    (void)edit.getCaller().getUser().size();
    (void)CouldBeWritten(edit);
    return Answer();
  });
  CHECK(replayed.ok() || replayed.code() == Code::kCorruption) << replayed;
}

uint32_t DigestAfter(const coordination::Log& log) {
  const auto space = NewNamespace();
  const Status replayed = ReplayEdits(
      log, 0, [&](coordination::LogIndex index, edit::Edit::Reader edit) { return space->Apply(index, edit).answer; });
  CHECK(replayed.ok()) << replayed;
  return space->Digest();
}

template <class Fill>
void Add(std::string* row, Fill fill) {
  capnp::MallocMessageBuilder message;
  auto edit = message.initRoot<edit::Edit>();
  edit.setVersion(kEditVersion);
  edit.setTimeMs(1'764'000'000'000);
  auto caller = edit.initCaller();
  caller.setClientHigh(1);
  caller.setClientLow(2);
  caller.setUser("ann");
  fill(edit);
  const auto words = capnp::messageToFlatArray(message);
  const auto size = static_cast<uint16_t>(words.asBytes().size());
  row->append(reinterpret_cast<const char*>(&size), sizeof(size));
  row->append(words.asChars().begin(), size);
}

capnp::Data::Reader Data(std::string_view bytes) { return {reinterpret_cast<const kj::byte*>(bytes.data()), bytes.size()}; }

// Three files of one block each, with the inodes 3 to 5, become a stripe. One is truncated and one is deleted before it ends.
std::string StripeRow() {
  constexpr uint64_t kFirstBlock = 1 << 30;
  constexpr uint64_t kStripe = kFirstBlock + 3;
  std::string row;
  for (uint64_t i = 0; i < 3; ++i) {
    Add(&row, [i](edit::Edit::Builder edit) {
      auto file = edit.initCreate();
      file.setPath(Data("/cold/" + std::to_string(i)));
      file.setCreateParents(true);
      file.setReplication(3);
      file.setBlockSize(1 << 20);
      file.setTargets({11});
    });
    Add(&row, [i](edit::Edit::Builder edit) {
      edit.initComplete().setInode(3 + i);
      auto block = edit.getComplete().initBlock();
      block.setId(kFirstBlock + i);
      block.setGeneration(1001 + i);
      block.setLength(500 + i);
    });
  }
  Add(&row, [](edit::Edit::Builder edit) {
    edit.initSetErasurePolicy().setPath(Data("/cold"));
    edit.getSetErasurePolicy().setPolicy(Data("RS-3-2"));
  });
  const auto name_blocks = [](auto places) {
    for (unsigned i = 0; i < places.size(); ++i) places[i].setInode(3 + i);
  };
  Add(&row, [&](edit::Edit::Builder edit) {
    edit.initBeginStripe().setParity(2);
    name_blocks(edit.getBeginStripe().initBlocks(3));
  });
  Add(&row, [&](edit::Edit::Builder edit) {
    auto commit = edit.initCommitStripe();
    commit.setStripe(kStripe);
    name_blocks(commit.initBlocks(3));
    commit.setCrc32c({1, 2, 3, 4, 5});
    commit.setChunkBytes({512, 512, 512, 1024, 1024});
  });
  Add(&row, [](edit::Edit::Builder edit) {
    edit.initTruncate().setPath(Data("/cold/0"));
    edit.getTruncate().setLength(7);
  });
  Add(&row, [](edit::Edit::Builder edit) { edit.initDelete().setPath(Data("/cold/1")); });
  Add(&row, [](edit::Edit::Builder edit) { edit.initDissolveStripes(1).set(0, kStripe); });
  Add(&row, [](edit::Edit::Builder edit) {
    edit.initDropStripes().initStripes(1).set(0, kStripe);
    edit.getDropStripes().setDissolved(true);
  });
  return row;
}

}  // namespace

std::vector<std::string> Seeds() {
  std::string tree, files, job;
  Add(&tree, [](edit::Edit::Builder edit) {
    edit.initMkdirs().setPath(Data("/a/b/c"));
    edit.getMkdirs().setParents(true);
    edit.getCaller().setSequence(1);
  });
  Add(&tree, [](edit::Edit::Builder edit) {
    edit.initRename().setFrom(Data("/a/b"));
    edit.getRename().setTo(Data("/d"));
  });
  Add(&tree, [](edit::Edit::Builder edit) {
    edit.initCreateSymlink().setPath(Data("/d/link"));
    edit.getCreateSymlink().setTarget(Data("../d"));
  });
  Add(&tree, [](edit::Edit::Builder edit) { edit.initMkdirs().setPath(Data("/d/link/e")); });
  Add(&tree, [](edit::Edit::Builder edit) {
    edit.initSetTimes().setPath(Data("/d"));
    edit.getSetTimes().setModifiedMs(5);
  });
  Add(&tree, [](edit::Edit::Builder edit) {
    edit.initDelete().setPath(Data("/d"));
    edit.getDelete().setRecursive(true);
    edit.getCaller().setSequence(2);
    edit.getCaller().setAckedUpTo(1);
  });
  Add(&tree, [](edit::Edit::Builder edit) {
    edit.initDelete().setPath(Data("/a"));
    edit.getDelete().setRecursive(true);
    edit.getDelete().setTrash(Data("/user/ann/.Trash"));
  });
  const auto create = [](std::string_view path) {
    return [path](edit::Edit::Builder edit) {
      auto file = edit.initCreate();
      file.setPath(Data(path));
      file.setCreateParents(true);
      file.setReplication(3);
      file.setBlockSize(1 << 20);
    };
  };
  Add(&files, create("/f/one"));  // inode 3, below 2
  Add(&files, [](edit::Edit::Builder edit) {
    edit.initSetUserQuota().setUser(Data("ann"));
    edit.getSetUserQuota().setNames(5);
    edit.getSetUserQuota().setSpace(-1);
  });
  Add(&files, [](edit::Edit::Builder edit) { edit.initCountOwners().setUpTo(3); });
  for (const uint64_t length : {0, 1 << 20}) {
    Add(&files, [length](edit::Edit::Builder edit) {
      auto add = edit.initAddBlock();
      add.setInode(3);
      if (length > 0) {
        add.initPrevious().setId(1 << 30);
        add.getPrevious().setGeneration(1001);
        add.getPrevious().setLength(length);
      }
      add.initTargets(2).set(0, 11);
    });
  }
  Add(&files, [](edit::Edit::Builder edit) {
    auto restore = edit.initRestoreInodes();
    Inode directory;
    directory.is_directory = true;
    auto entry = restore.initEntries(1)[0];
    entry.setPath(Data("/restored"));
    entry.setRecord(Data(Encode(directory)));
  });
  Add(&files, [](edit::Edit::Builder edit) {
    auto synced = edit.initNoteSynced(1)[0];
    synced.setInode(3);
    auto block = synced.initBlock();
    block.setId((1 << 30) + 1);
    block.setGeneration(1002);
    block.setLength(40);
  });
  for (const int kind : {0, 1, 2}) {
    Add(&files, [kind](edit::Edit::Builder edit) {
      auto of = kind == 0 ? edit.initBumpGeneration() : kind == 1 ? edit.initUpdatePipeline() : edit.initComplete();
      of.setInode(3);
      auto block = of.initBlock();
      block.setId((1 << 30) + 1);
      block.setGeneration(kind == 0 ? 1002 : 1003);
      block.setLength(kind == 2 ? 77 : 0);
      if (kind == 1) of.initNodes(1).set(0, 12);
    });
  }
  Add(&files, [](edit::Edit::Builder edit) {
    edit.initSetReplication().setPath(Data("/f/one"));
    edit.getSetReplication().setReplication(2);
  });
  Add(&job, create("/_staging/part-0"));
  Add(&job, [](edit::Edit::Builder edit) { edit.initComplete().setInode(3); });
  Add(&job, [](edit::Edit::Builder edit) {
    auto publish = edit.initPublish();
    publish.setJob(Data("job_1_0001"));
    publish.setEpoch(1);
    publish.setDirectory(Data("/out"));
    auto moves = publish.initMoves(1);
    moves[0].setFrom(Data("/_staging/part-0"));
    moves[0].setName(Data("part-r-00000"));
    publish.initMarkers(1).set(0, Data("_SUCCESS"));
    publish.setDeleteTree(Data("/_staging"));
  });
  Add(&job, create("/g"));
  Add(&job, [](edit::Edit::Builder edit) {
    auto steps = edit.initRenameAll().initSteps(2);
    steps[0].setFrom(Data("/out/part-r-00000"));
    steps[0].setTo(Data("/first"));
    steps[1].setFrom(Data("/out/_SUCCESS"));
    steps[1].setTo(Data("/second"));
    edit.getRenameAll().setTouchedSteps(1);
    dfs::ToWire(dfs::PathCondition::Absent("/first"), edit.getRenameAll().initConditions(1)[0]);
    dfs::ToWire(dfs::AttributeChange{.scope = dfs::AttributeChange::Scope::kFiles, .path = "/out", .entries = {{.name = "ann"}}},
                edit.getRenameAll().initAttributes(1)[0]);
  });
  Add(&job, [](edit::Edit::Builder edit) {
    edit.initSetReplication().setPath(Data("/second"));
    edit.getSetReplication().setReplication(3);
  });
  Add(&job, [](edit::Edit::Builder edit) {
    auto change = edit.initRenameAll();
    change.setDirectories({Data("/made"), Data("/made/empty")});
    change.setJoined({Data("/first"), Data("/second")});
    change.setRemovals({Data("/made/empty")});
    dfs::ToWire(dfs::AttributeChange{.kind = dfs::AttributeChange::Kind::kVersionXattr,
                                     .path = "/first",
                                     .xattr = {"user.of", "v"},
                                     .replaces = "/made/gone"},
                change.initAttributes(1)[0]);
  });
  Add(&job, [](edit::Edit::Builder edit) {
    auto publish = edit.initPublish();
    publish.setJob(Data("job_1_0002"));
    publish.setDirectory(Data("/new/out"));
    publish.setInherits(true);
    publish.setUmask(027);
    auto move = publish.initMoves(1)[0];
    move.setFrom(Data("/first"));
    move.setName(Data("models/a"));
  });
  Add(&job, [](edit::Edit::Builder edit) {
    auto step = edit.initRenameAll().initSteps(1)[0];
    step.setFrom(Data("/new/out"));
    step.setTo(Data("/out/again"));
    step.setInherits(true);
    step.setUmask(077);
  });
  std::string recovery;
  Add(&recovery, create("/r"));  // inode 2
  Add(&recovery, [](edit::Edit::Builder edit) {
    edit.initAddBlock().setInode(2);
    edit.getAddBlock().initTargets(1).set(0, 11);
  });
  Add(&recovery, [](edit::Edit::Builder edit) {
    auto begin = edit.initBeginRecovery();
    begin.setInode(2);
    begin.setHolderHigh(1);
    begin.setHolderLow(2);
  });
  Add(&recovery, [](edit::Edit::Builder edit) {
    auto commit = edit.initCommitRecovery();
    commit.setInode(2);
    commit.initBlock().setId(1 << 30);
    commit.getBlock().setGeneration(1002);
    commit.getBlock().setLength(5);
    commit.initNodes(1).set(0, 11);
  });
  Add(&recovery, [](edit::Edit::Builder edit) {
    auto append = edit.initAppend();
    append.setPath(Data("/r"));
    append.initLast().setId(1 << 30);
    append.getLast().setGeneration(1002);
    append.getLast().setLength(5);
    append.initNodes(1).set(0, 11);
  });
  Add(&recovery, [](edit::Edit::Builder edit) { edit.initReclaim().initInodes(1).set(0, 2); });
  for (const std::string& row : {tree, files, job, recovery, StripeRow()}) {
    for (const std::string_view message : Messages(row)) CHECK(Readable(message)) << "a seed is refused";
  }
  for (const std::string& row : {tree, files, job, recovery, StripeRow()}) {
    auto log = coordination::OpenMemoryLog();
    for (const std::string_view message : Messages(row)) {
      CHECK(log->Append(1, EntryType::kData, Bytes(message), [](Status) {}).ok());
    }
    const auto space = NewNamespace();
    const Status replayed = ReplayEdits(*log, 0, [&](coordination::LogIndex index, edit::Edit::Reader edit) {
      Answer answer = space->Apply(index, edit).answer;
      CHECK(answer.status.ok()) << "a seed does nothing: " << answer.status;
      return answer;
    });
    CHECK(replayed.ok()) << replayed;
  }
  return {tree, files, job, recovery, StripeRow(), tree + files + job};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;
  auto log = coordination::OpenMemoryLog();
  for (const std::string_view message : fuzz::Messages(fuzz::View(data, size))) {
    fuzz::CheckReplay(message);
    if (!fuzz::Readable(message)) continue;
    CHECK(log->Append(1, coordination::EntryType::kData, fuzz::Bytes(message), [](Status) {}).ok());
  }
  if (log->last_index() > 0) CHECK_EQ(fuzz::DigestAfter(*log), fuzz::DigestAfter(*log)) << "replay gives another state";
  return 0;
}
