// The stages of a job that writes a table: tasks that emit rows write data files and pass on their names, as the log has them; one reducer behind them
// commits all of them in one step. What another attempt has written, no log ever names.
#include "sqlgateway/api/table_job.h"

#include <cstdio>
#include <optional>
#include <span>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "mapreduce/protocol/settings.h"
#include "sqlgateway/api/field_fit.h"
#include "sqlgateway/api/gateway_loader.h"
#include "sqlgateway/api/table_plan.h"
#include "sqlgateway/api/table_writer.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/storage/tables/action.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql {
namespace {

using LineOut = mr::Out<std::string_view, mr::Nothing>;

constexpr size_t kRowBufferBytes = 1 << 20;
constexpr uint64_t kDefaultSplitBytes = 128ull << 20;
constexpr uint64_t kMaxResultBytes = 1 << 20;
constexpr const char* kCommitTicket = "/ticket";

std::string Argument(const mr::Context& context, std::string_view name) { return context.Get(name); }

Result<std::unique_ptr<warehouse::Warehouse>> OpenWarehouse(dfs::FileSystem& fs, const mr::Context& context) {
  // The file system belongs to the task, which outlives the warehouse.
  return warehouse::Warehouse::Open(std::shared_ptr<dfs::FileSystem>(std::shared_ptr<void>(), &fs),
                                    Argument(context, table_argument::kWarehouse), context.task().directory + "/sql");
}

std::string UserOfFiles(const dfs::FileSystem& files) { return std::string(dfs::PathName(files.HomeDirectory())); }

// The lines of CSV of one attempt of a grantee's job, on their way into a file.
class StagedRows final : public mr::RecordSink {
 public:
  StagedRows(dfs::FileSystem& files, std::string path) : files_(files), path_(std::move(path)) {}
  Status Drain(std::span<const char> staged, uint64_t) override {
    if (staged.empty()) return OkStatus();
    if (!out_) {
      TUSK_ASSIGN(out_, files_.Create(path_, {.mode = dfs::NewMode{0600, 0600}}));
    }
    return out_->Write(std::as_bytes(staged));
  }
  bool empty() const { return out_ == nullptr; }
  Status Close() { return out_->Close(); }

 private:
  dfs::FileSystem& files_;
  const std::string path_;
  std::unique_ptr<dfs::OutputStream> out_;
};

// Gets the names of the staged files, and has the gateway add their rows.
Status LoadStagedRows(mr::ReduceRun& run, const std::vector<std::string>& columns) {
  const warehouse::LoadedTable table{
      {Argument(run.context, table_argument::kSchema), Argument(run.context, table_argument::kName)}, columns};
  const std::string staging = Argument(run.context, table_argument::kStaging), shown = table.name.schema + "." + table.name.name;
  std::vector<std::string> paths;
  while (run.groups.NextGroup()) paths.push_back(staging + "/" + std::string(run.groups.key()));
  TUSK_TRY(run.groups.status());
  LineOut out(run.emitter);
  if (paths.empty()) return out(shown + " is as it was: the job has no rows"), OkStatus();
  GatewayLoader gateway(Argument(run.context, table_argument::kGateway), UserOfFiles(run.fs));
  TUSK_TRY(ToPlainStatus(gateway.LoadFilesOnce(run.fs, table, paths, staging + kCommitTicket, [&run] { run.progress.Beat(); })));
  out(shown + " has the rows of the job");
  return run.emitter.status();
}

// Gets the lines about all data files, and commits them.
Status CommitFiles(mr::ReduceRun& run, const std::vector<std::string>& columns) {
  if (!Argument(run.context, table_argument::kGateway).empty()) return LoadStagedRows(run, columns);
  TUSK_ASSIGN(const auto warehouse, OpenWarehouse(run.fs, run.context));
  TUSK_ASSIGN(const int64_t version, run.context.GetInteger(table_argument::kVersion, -1));
  const dialect::Name name{Argument(run.context, table_argument::kSchema), Argument(run.context, table_argument::kName)};
  TUSK_ASSIGN(warehouse::Target table, warehouse->OpenTable({name, version}));
  tables::Change change{.folder = table.relation.folder,
                        .base = std::move(table.snapshot),
                        .added = {},
                        .removed = {},
                        .operation = "WRITE",
                        .statement = run.context.task().job};
  tables::LineReader lines;
  uint64_t bytes = 0;
  while (run.groups.NextGroup()) {
    TUSK_ASSIGN(tables::Action action, lines.Read(run.groups.key()));
    auto* const addition = std::get_if<tables::Addition>(&action);
    if (addition == nullptr) return Corruption("a task has not told which files it has written; submit the job again");
    bytes += addition->file.size;
    change.added.push_back(std::move(addition->file));
  }
  TUSK_TRY(run.groups.status());
  const std::string shown = name.schema + "." + name.name;
  LineOut out(run.emitter);
  if (change.added.empty()) return out(shown + " is as it was: the job has no rows"), OkStatus();
  const size_t files = change.added.size();
  TUSK_ASSIGN(const auto versions, warehouse->Commit({std::move(change)}, Argument(run.context, table_argument::kCommit)));
  out(shown + " has " + std::to_string(files) + " new file" + (files == 1 ? "" : "s") + " of " + std::to_string(bytes) +
      " bytes, as version " + std::to_string(versions.front()));
  return run.emitter.status();
}

// The stage behind the one that writes.
class CommitProgram final : public mr::JobProgram {
 public:
  explicit CommitProgram(std::vector<std::string> columns) : columns_(std::move(columns)) {}

  mr::ProgramTraits traits() const override {
    mr::ProgramTraits traits;
    traits.inputs = {mr::InputTraits{.lines = true}};
    traits.reducers = 1;
    traits.fresh_process = true;  // an engine keeps memory that the next task would miss
    return traits;
  }
  Status RunMap(mr::MapRun& run) const override {
    LineOut out(run.emitter);
    mr::LineReader lines(run.fs, run.split, run.progress);
    while (lines.Next()) lines.Apply([&out](std::string_view line) { out(line); });
    run.counts.records += lines.records();
    return lines.status();
  }
  Status RunReduce(mr::ReduceRun& run) const override { return CommitFiles(run, columns_); }

 private:
  const std::vector<std::string> columns_;
};

// The job's own program, whose rows go into the table instead of a file.
class WriteProgram final : public mr::JobProgram {
 public:
  WriteProgram(const mr::JobProgram& job, std::vector<std::string> columns) : job_(job), columns_(std::move(columns)) {}

  mr::ProgramTraits traits() const override {
    mr::ProgramTraits traits = job_.traits();
    if (traits.map_only) {  // its reducer commits
      traits.map_only = false;
      traits.reducers = 1;
    }
    traits.divisible = false;
    traits.undeclared = false;
    traits.fresh_process = true;
    return traits;
  }
  Status RunMap(mr::MapRun& run) const override {
    if (!job_.traits().map_only) return job_.RunMap(run);
    return Write(run.fs, run.context, run.emitter, [&](mr::Emitter& rows) {
      mr::MapRun inner{run.fs, run.split, run.context, rows, run.progress, {}, run.bad};
      Status done = job_.RunMap(inner);
      run.counts = inner.counts;
      return done;
    });
  }
  Status RunReduce(mr::ReduceRun& run) const override {
    if (job_.traits().map_only) return CommitFiles(run, columns_);
    return Write(run.fs, run.context, run.emitter, [&](mr::Emitter& rows) {
      mr::ReduceRun inner{run.fs, run.groups, run.context, rows, run.progress};
      return job_.RunReduce(inner);
    });
  }
  bool Again(const mr::Round& done) const override { return job_.Again(done); }

 private:
  template <class Job>
  Status Write(dfs::FileSystem& fs, const mr::Context& context, mr::Emitter& to, const Job& job) const {
    if (!Argument(context, table_argument::kGateway).empty()) return Stage(fs, context, to, job);
    TUSK_ASSIGN(const auto warehouse, OpenWarehouse(fs, context));
    TableWriter writer(*warehouse, {Argument(context, table_argument::kSchema), Argument(context, table_argument::kName)},
                       columns_, std::to_string(SecureRandom64()) + "-" + context.task().attempt);
    mr::Emitter rows(mr::Framing::kText, kRowBufferBytes, writer);
    TUSK_TRY(job(rows));
    TUSK_TRY(rows.Flush());
    TUSK_ASSIGN(const auto files, writer.Finish());
    LineOut out(to);
    for (const tables::DataFile& file : files) {
      std::string line;
      tables::AppendLine(tables::Addition{file}, &line);
      out(std::string_view(line).substr(0, line.size() - 1));
    }
    return to.status();
  }

  template <class Job>
  static Status Stage(dfs::FileSystem& fs, const mr::Context& context, mr::Emitter& to, const Job& job) {
    const std::string name = std::to_string(SecureRandom64()) + "-" + context.task().attempt + ".csv";
    StagedRows staged(fs, Argument(context, table_argument::kStaging) + "/" + name);
    mr::Emitter rows(mr::Framing::kText, kRowBufferBytes, staged);
    TUSK_TRY(job(rows));
    TUSK_TRY(rows.Flush());
    if (staged.empty()) return OkStatus();
    TUSK_TRY(staged.Close());
    LineOut out(to);
    out(std::string_view(name));
    return to.status();
  }

  const mr::JobProgram& job_;
  const std::vector<std::string> columns_;
};

// The names of the job's inputs on the command line, as RunMain has them.
std::string InputName(const mr::UsageText& usage, size_t inputs, size_t input) {
  if (inputs == 1) return "IN";
  for (const auto& positional : usage.positionals) {
    if (positional.name != "OUT" && input-- == 0) return positional.name;
  }
  return "";
}

std::vector<std::string> NamesOfFields(const std::vector<RowField>& fields) {
  std::vector<std::string> names;
  for (const RowField& field : fields) names.push_back(field.name);
  return names;
}

Status Prepare(const TableShapes& shapes, const mr::UsageText& usage, mr::Preparation& job) {
  const std::string warehouse_path = job.config.Get(kWarehouse);
  TUSK_ASSIGN(const auto warehouse, warehouse::Warehouse::Open(job.fs, warehouse_path, ""));
  for (size_t i = 0; i < shapes.inputs.size(); ++i) {
    if (shapes.inputs[i].empty()) continue;
    const std::string& name = job.values[InputName(usage, shapes.inputs.size(), i)];
    const uint64_t asked = job.config.Get(mr::kSplitBytes);
    TUSK_ASSIGN(job.splits[i], PlanTable(*warehouse, name, shapes.inputs[i], asked > 0 ? asked : kDefaultSplitBytes,
                                         job.folder + "/table-" + std::to_string(i)));
  }
  if (shapes.output.empty()) return OkStatus();
  const std::string& name = job.values["OUT"];
  TUSK_ASSIGN(const warehouse::TableName parsed, warehouse::ParseTableName(name));
  if (parsed.version >= 0) return InvalidArgument("rows go to the newest version of a table; write " + parsed.name.name);
  const Result<catalog::Relation> relation = warehouse->Resolve(parsed.name);
  TUSK_TRY(ToPlainStatus(relation.status()));
  const auto set = [&job](std::string_view argument, std::string value) { job.values[std::string(argument)] = std::move(value); };
  set(table_argument::kSchema, relation->schema);
  set(table_argument::kName, relation->name);
  constexpr uint8_t kWrite = 2;
  if (job.fs->CheckAccess(relation->folder, kWrite).code() == Code::kPermissionDenied) {
    GatewayLoader gateway(job.config.Get(kGatewayAddress), warehouse->user());
    TUSK_TRY(ToPlainStatus(gateway.Check({{relation->schema, relation->name}, NamesOfFields(shapes.output)})));
    set(table_argument::kGateway, job.config.Get(kGatewayAddress));
    set(table_argument::kStaging, job.folder + "/rows");
    TUSK_TRY(job.fs->Mkdirs(job.folder + "/rows" + kCommitTicket));
    // Without SELECT, a value that does not fit its column is found when the rows are loaded.
    const auto snapshot = warehouse->catalog().Snapshot(relation->folder);
    return snapshot.ok() ? CheckWritable(name, (*snapshot)->metadata, shapes.output) : OkStatus();
  }
  TUSK_ASSIGN(const warehouse::Target table, warehouse->OpenTable(parsed));
  TUSK_TRY(CheckWritable(name, table.snapshot->metadata, shapes.output));
  set(table_argument::kWarehouse, warehouse_path);
  set(table_argument::kVersion, std::to_string(table.snapshot->version));
  set(table_argument::kCommit, std::to_string(SecureRandom64()));
  return OkStatus();
}

// What the last reducer has to say.
Result<int> TellCommit(dfs::FileSystem& fs, const std::string& output) {
  TUSK_ASSIGN(const std::string told, dfs::ReadWholeFile(fs, output + "/part-r-00000", kMaxResultBytes));
  std::fputs(told.c_str(), stderr);
  return 0;
}

}  // namespace

int RunTableMain(mr::MainParts parts, TableShapes shapes, int argc, char** argv) {
  const CommitProgram commit(NamesOfFields(shapes.output));
  std::optional<WriteProgram> write;
  if (!shapes.output.empty()) {
    const mr::JobProgram* const job = parts.stages.back();
    parts.stages.back() = &write.emplace(*job, NamesOfFields(shapes.output));
    if (!job->traits().map_only) parts.stages.push_back(&commit);
    parts.output_is_path = false;
    if (parts.usage.finish == nullptr) parts.usage.finish = TellCommit;
    for (auto& positional : parts.usage.positionals) {
      if (positional.name == "OUT") positional = {"OUT", "table that gets the rows: SCHEMA.TABLE", "sales.totals"};
    }
  }
  for (size_t i = 0; i < shapes.inputs.size(); ++i) {
    for (auto& positional : parts.usage.positionals) {
      if (!shapes.inputs[i].empty() && positional.name == InputName(parts.usage, shapes.inputs.size(), i))
        positional = {positional.name, "table: SCHEMA.TABLE, or SCHEMA.TABLE@VERSION", "sales.orders"};
    }
  }
  parts.settings = kSqlSettings;
  parts.prepare = [shapes = std::move(shapes), usage = parts.usage](mr::Preparation& job) { return Prepare(shapes, usage, job); };
  return mr::RunMain(parts, argc, argv);
}

}  // namespace tusk::sql
