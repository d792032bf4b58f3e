#include "sqlgateway/execution/warehouse/sequences.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

using catalog::SequencePosition;

constexpr uint64_t kMaxAtOnce = 1 << 16;
constexpr int kMaxSequenceAttempts = 1000;  // of others being first
constexpr std::string_view kNotDefined = "55000", kAtEnd = "2200H";

std::string PlaceOf(const std::string& folder, const SequencePosition& position) {
  return folder + "/" + catalog::NameOf(position);
}

}  // namespace

Result<SequencePosition> PositionOf(dfs::FileSystem& files, const std::string& folder) {
  TUSK_ASSIGN(const auto entries, files.List(folder));
  for (const dfs::FileStatus& entry : entries) {
    if (const auto position = catalog::ParsePosition(entry.path.substr(entry.path.rfind('/') + 1))) return *position;
  }
  return Corruption("the sequence in " + folder + " has lost its position; set it with setval()");
}

Status SetPosition(dfs::FileSystem& files, const std::string& folder, const SequencePosition& position) {
  const std::string place = PlaceOf(folder, position);
  for (int attempt = 0; attempt < kMaxSequenceAttempts; ++attempt) {
    const auto before = PositionOf(files, folder);
    if (before.ok() && *before == position) return OkStatus();
    if (!before.ok() && before.status().code() != Code::kNotFound && before.status().code() != Code::kCorruption)
      return before.status();
    const Status moved =
        before.ok() ? files.Rename(PlaceOf(folder, *before), place, dfs::Existing::kRefuse) : files.Mkdirs(place);
    if (moved.code() != Code::kNotFound) return moved;
  }
  return Refuse(sqlstate::kSerialization, "others take numbers of the sequence in " + folder + " all the time; try again");
}

void DropSequence(Transaction& transaction, const std::string& schema, const tables::Field& field) {
  for (const std::string& name : OwnedSequencesOf(field)) transaction.Add({NameChange::Kind::kDrop, schema, name});
}

std::string NextValueExpression(const std::string& schema, const std::string& sequence) {
  return FormatSql("tusk_nextval({})", SqlString(FormatSql("{}.{}", SqlName(schema), SqlName(sequence))));
}

Sequences::Sequences(engine::Engine& engine, NameResolver& names, LastValues last) : names_(names), last_(last) {
  using engine::Cell;
  const auto function = [&](std::string name, std::vector<std::string> arguments,
                            std::function<Cell(const std::vector<Cell>&)> call) {
    engine.Add(engine::VirtualFunction{std::move(name), std::move(arguments), "BIGINT",
                                       [call](const std::vector<Cell>& given) {
                                         const bool whole = std::all_of(given.begin(), given.end(),
                                                                        [](const Cell& cell) { return cell.has_value(); });
                                         return whole ? call(given) : Cell();
                                       },
                                       true});
  };
  function("tusk_nextval", {"VARCHAR"}, [this](const auto& given) { return Cell(std::to_string(OrThrow(Next(*given[0])))); });
  function("tusk_currval", {"VARCHAR"}, [this](const auto& given) { return Cell(std::to_string(OrThrow(Current(*given[0])))); });
  function("tusk_lastval", {}, [this](const auto&) { return Cell(std::to_string(OrThrow(Last()))); });
  function("tusk_setval", {"VARCHAR", "BIGINT", "BOOLEAN"}, [this](const auto& given) {
    const Status set = Set(*given[0], std::strtoll(given[1]->c_str(), nullptr, 10), given[2] == "true");
    OrThrow(set.ok() ? Result<bool>(true) : Result<bool>(set));
    return given[1];
  });
}

Result<catalog::Relation> Sequences::Find(const std::string& name, catalog::Privileges any_of) {
  if (const auto known = found_.find({name, any_of}); known != found_.end()) return known->second;
  catalog::Relation relation;
  if (!name.empty() && name.find_first_not_of("0123456789") == name.npos) {
    for (const catalog::Relation& one : names_.All()) {
      if (std::to_string(one.oid) == name) relation = one;
    }
    if (relation.name.empty()) return Refuse(sqlstate::kUndefinedTable, "there is no relation with the oid " + name);
  } else {
    TUSK_ASSIGN(relation, names_.Get(ParseQualifiedName(name)));
  }
  if (!relation.Is(catalog::Definition::Kind::kSequence))
    return Refuse(sqlstate::kWrongObjectType, "\"" + relation.name + "\" is not a sequence");
  TUSK_TRY(names_.access().Require(names_.access().Of(relation), names_.user(), any_of));
  return found_[{name, any_of}] = std::move(relation);
}

Result<int64_t> Sequences::Next(const std::string& name) {
  const std::lock_guard lock(mutex_);
  TUSK_ASSIGN(const catalog::Relation sequence, Find(name, catalog::privilege::kUsage | catalog::privilege::kUpdate));
  const std::string& folder = sequence.definition->location;
  Held& held = held_[folder];
  if (held.left == 0) TUSK_TRY(Take(sequence, &held));
  const int64_t value = held.next;
  if (--held.left > 0) held.next += held.rules.increment;
  last_.by_sequence[folder] = value;
  last_.sequence = folder;
  return value;
}

Status Sequences::Take(const catalog::Relation& sequence, Held* held) {
  const std::string& folder = sequence.definition->location;
  TUSK_ASSIGN(held->rules, catalog::RulesOf(sequence.definition->options));
  if (!held->files) {
    TUSK_ASSIGN(held->files, names_.borrowed().FilesOfSequence(names_.access().Of(sequence), names_.user(),
                                                               catalog::privilege::kUsage | catalog::privilege::kUpdate));
  }
  for (int attempt = 0; attempt < kMaxSequenceAttempts; ++attempt) {
    TUSK_ASSIGN(const SequencePosition position, PositionOf(*held->files, folder));
    const auto numbers = catalog::NextNumbers(held->rules, position, held->most);
    if (!numbers) {
      const bool up = held->rules.increment > 0;
      return Refuse(kAtEnd, "nextval: reached " + std::string(up ? "maximum" : "minimum") + " value of sequence \"" +
                                sequence.name + "\" (" + std::to_string(up ? held->rules.highest : held->rules.lowest) + ")");
    }
    const SequencePosition after{numbers->first + static_cast<int64_t>(numbers->count - 1) * held->rules.increment, true};
    const Status taken = position == after
                             ? OkStatus()
                             : held->files->Rename(PlaceOf(folder, position), PlaceOf(folder, after), dfs::Existing::kRefuse);
    if (taken.code() == Code::kNotFound) continue;  // somebody was first
    TUSK_TRY(taken);
    held->next = numbers->first;
    held->left = numbers->count;
    held->taken = after;
    held->most = std::min(held->most * 2, kMaxAtOnce);
    return OkStatus();
  }
  return Refuse(sqlstate::kSerialization, "others take numbers of sequence \"" + sequence.name + "\" all the time; try again");
}

void Sequences::GiveBack() {
  const std::lock_guard lock(mutex_);
  for (const auto& [folder, held] : held_) {
    if (held.left == 0) continue;
    const SequencePosition used{held.next - held.rules.increment, true};
    (void)held.files->Rename(PlaceOf(folder, held.taken), PlaceOf(folder, used), dfs::Existing::kRefuse)
        .ok();  // else it stays a gap
  }
  held_.clear();
  found_.clear();
}

Result<int64_t> Sequences::Current(const std::string& name) {
  const std::lock_guard lock(mutex_);
  TUSK_ASSIGN(const catalog::Relation sequence, Find(name, catalog::privilege::kUsage | catalog::privilege::kSelect));
  const auto given = last_.by_sequence.find(sequence.definition->location);
  if (given == last_.by_sequence.end())
    return Refuse(kNotDefined, "currval of sequence \"" + sequence.name + "\" is not yet defined in this session");
  return given->second;
}

Result<int64_t> Sequences::Last() {
  const std::lock_guard lock(mutex_);
  const auto given = last_.by_sequence.find(last_.sequence);
  if (given == last_.by_sequence.end()) return Refuse(kNotDefined, "lastval is not yet defined in this session");
  return given->second;
}

Status Sequences::Set(const std::string& name, int64_t value, bool given) {
  const std::lock_guard lock(mutex_);
  TUSK_ASSIGN(const catalog::Relation sequence, Find(name, catalog::privilege::kUpdate));
  TUSK_ASSIGN(const catalog::SequenceRules rules, catalog::RulesOf(sequence.definition->options));
  if (value < rules.lowest || value > rules.highest) {
    return Refuse(sqlstate::kNumberOutOfRange, "setval: value " + std::to_string(value) + " is out of bounds for sequence \"" +
                                                   sequence.name + "\" (" + std::to_string(rules.lowest) + ".." +
                                                   std::to_string(rules.highest) + ")");
  }
  const std::string& folder = sequence.definition->location;
  held_.erase(folder);
  TUSK_ASSIGN(const auto files,
              names_.borrowed().FilesOfSequence(names_.access().Of(sequence), names_.user(), catalog::privilege::kUpdate));
  TUSK_TRY(SetPosition(*files, folder, {value, given}));
  if (given) last_.by_sequence[folder] = value;
  return OkStatus();
}

}  // namespace tusk::sql::warehouse
