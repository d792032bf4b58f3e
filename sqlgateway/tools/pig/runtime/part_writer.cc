#include "sqlgateway/tools/pig/runtime/part_writer.h"

#include <cerrno>
#include <cstdlib>
#include <filesystem>

#include <duckdb/function/copy_function.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/parser/parsed_data/copy_info.hpp>
#include "common/base/try.h"
#include "common/storage/check_close.h"
#include "common/storage/disk.h"
#include "common/text/hex.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/jobs/sorted_output.h"
#include "sqlgateway/tools/pig/runtime/row_text.h"

namespace tusk::sql::pig {
namespace {

std::string EncodeWriteSpec(const WriteSpec& spec) {
  ByteWriter out;
  PutStorage(spec.storage, spec.schema, out);
  out.Text(spec.compression);
  out.Number(spec.is_temporary ? 1 : 0);
  out.Text(spec.command);
  for (const auto& [path, name] : spec.command_files) {
    out.Text(path);
    out.Text(name);
  }
  return out.Take();
}

WriteSpec DecodeWriteSpec(std::string_view bytes) {
  ByteReader in(bytes);
  WriteSpec spec;
  TakeStorage(in, &spec.storage, &spec.schema);
  spec.compression = in.Text();
  spec.is_temporary = in.Number() != 0;
  spec.command = in.Text();
  while (in.ok() && in.left() > 0) spec.command_files.push_back({std::string(in.Text()), std::string(in.Text())});
  return spec;
}

Status DownloadCommandFile(dfs::FileSystem& files, const std::string& path, const std::filesystem::path& local) {
  TUSK_ASSIGN(const auto in, files.Open(path));
  std::error_code error;
  std::filesystem::create_directories(local.parent_path(), error);
  TUSK_ASSIGN(const auto out, storage::Disk::Posix().Open(local, storage::OpenMode::kTruncate));
  std::vector<std::byte> buffer(mr::kOutputBufferBytes);
  for (uint64_t offset = 0; offset < in->length();) {
    TUSK_ASSIGN(const size_t read, in->Read(buffer));
    if (read == 0) return IoError(path + " has shrunk while it was copied for a command");
    TUSK_TRY(out->WriteAt(offset, std::span(buffer).first(read)));
    offset += read;
  }
  TUSK_TRY(storage::CheckClose(*out));
  std::filesystem::permissions(local, std::filesystem::perms::owner_all, error);
  return error ? FromErrno(error.value(), "cannot make " + local.string() + " executable") : OkStatus();
}

struct PartCopyInfo final : duckdb::CopyFunctionInfo {
  explicit PartCopyInfo(jobs::Database& its_database) : database(its_database) {}
  jobs::Database& database;
};

struct PartCopyBind final : duckdb::TableFunctionData {
  dfs::FileSystem* files = nullptr;
  WriteSpec spec;
  std::string directory;
};

struct PartCopyFile final : duckdb::GlobalFunctionData {
  std::unique_ptr<PartWriter> writer;
};

}  // namespace

Result<std::unique_ptr<PartWriter>> PartWriter::Open(dfs::FileSystem& files, WriteSpec spec, const std::string& path,
                                                     std::function<bool()> is_stopped) {
  // An attempt that outlives its job must not bring the directory back.
  TUSK_ASSIGN(auto stream,
              files.Create(path, {.create_parents = false, .durable = spec.is_temporary ? std::optional(false) : std::nullopt}));
  const compress::Format* const format = compress::FormatNamed(spec.compression);
  std::unique_ptr<PartWriter> writer(new PartWriter(std::move(spec)));
  writer->file_ = std::make_unique<mr::OutputFile>(std::move(stream), path, format != nullptr ? format->encoder() : nullptr);
  if (!writer->spec_.command.empty()) TUSK_TRY(writer->StartCommand(files, std::move(is_stopped)));
  return writer;
}

PartWriter::~PartWriter() { command_.reset(); }

Status PartWriter::StartCommand(dfs::FileSystem& files, std::function<bool()> is_stopped) {
  if (!spec_.runs_in_place) {
    TUSK_ASSIGN(command_directory_, storage::TemporaryDirectory::Make("tusk-pig-"));
  }
  for (const auto& [path, name] : spec_.command_files)
    TUSK_TRY(DownloadCommandFile(files, path, command_directory_.path() + "/" + name)
                 .WithContext("cannot give " + name + " to the command"));
  const char* const search_path = std::getenv("PATH");
  mr::FilterProcess::Options options;
  options.what = "STREAM command `" + spec_.command + "` in";
  options.words = {"/bin/bash", "-c", "exec " + spec_.command};
  options.directory = command_directory_.path();
  options.environment = {"PATH=" + std::string(search_path != nullptr ? search_path : "/usr/local/bin:/usr/bin:/bin") + ":."};
  options.on_line = [this](std::string_view line) {
    buffer_.append(line) += '\n';
    return FlushIfLargerThan(mr::kOutputBufferBytes);
  };
  TUSK_ASSIGN(command_, ChildProgram::Start(std::move(options), std::move(is_stopped)));
  return OkStatus();
}

Status PartWriter::Write(duckdb::DataChunk& rows) {
  if (command_ != nullptr) {
    std::string lines;
    AppendRows(spec_.storage, spec_.schema, rows, &lines);
    return command_->Write(lines);
  }
  if (!std::exchange(has_rows_, true) && spec_.storage.has_header) buffer_ = HeaderLine(spec_.storage, spec_.schema);
  AppendRows(spec_.storage, spec_.schema, rows, &buffer_);
  return FlushIfLargerThan(mr::kOutputBufferBytes);
}

Status PartWriter::FlushIfLargerThan(size_t bytes) {
  if (buffer_.size() <= bytes) return OkStatus();
  TUSK_TRY(file_->Drain(buffer_, 0));
  buffer_.clear();
  return OkStatus();
}

Status PartWriter::Close() {
  if (command_ != nullptr) TUSK_TRY(command_->Finish());
  TUSK_TRY(FlushIfLargerThan(0));
  return file_->Close();
}

std::string CopyTarget(const WriteSpec& spec, const std::string& directory) {
  // As hexadecimal digits, the user's texts cannot contain the placeholder.
  const auto blob = [](std::string_view bytes) { return "from_hex('" + text::ToHex(bytes) + "')"; };
  return std::string(sql::jobs::kSortIntoOneFile) +
         " TO 'dfs:///{attempt}' (FORMAT tusk_pig, USE_TMP_FILE false, RETURN_FILES true, tusk_spec " +
         blob(EncodeWriteSpec(spec)) + ", tusk_directory " + blob(directory) + ")";
}

void AddPartWriter(jobs::Database& database) {
  using Bind = duckdb::FunctionData;
  using File = duckdb::GlobalFunctionData;
  using Local = duckdb::LocalFunctionData;
  duckdb::CopyFunction function(duckdb::Identifier("tusk_pig"));
  function.function_info = duckdb::make_shared_ptr<PartCopyInfo>(database);
  function.copy_to_bind = [](duckdb::ClientContext&, duckdb::CopyFunctionBindInput& input,
                             const duckdb::vector<duckdb::Identifier>&,
                             const duckdb::vector<duckdb::LogicalType>&) -> duckdb::unique_ptr<Bind> {
    const auto option = [&input](const char* name) {
      return duckdb::StringValue::Get(input.info.options.at(duckdb::Identifier(name)).at(0));
    };
    auto bind = duckdb::make_uniq<PartCopyBind>();
    bind->files = &input.function_info->Cast<PartCopyInfo>().database.files();
    bind->spec = DecodeWriteSpec(option("tusk_spec"));
    bind->directory = option("tusk_directory");
    return bind;
  };
  function.copy_to_initialize_global = [](duckdb::ClientContext& client, Bind& data,
                                          const std::string& url) -> duckdb::unique_ptr<File> {
    const auto& bind = data.Cast<PartCopyBind>();
    auto file = duckdb::make_uniq<PartCopyFile>();
    file->writer = engine::ValueOrRaise(PartWriter::Open(*bind.files, bind.spec, bind.directory + url.substr(url.rfind('/')),
                                                         [&client] { return client.IsInterrupted(); }));
    return file;
  };
  function.copy_to_initialize_local = [](duckdb::ExecutionContext&, Bind&) { return duckdb::make_uniq<Local>(); };
  function.copy_to_sink = [](duckdb::ExecutionContext&, Bind&, File& file, Local&, duckdb::DataChunk& rows) {
    engine::RaiseIfError(file.Cast<PartCopyFile>().writer->Write(rows));
  };
  function.copy_to_combine = [](duckdb::ExecutionContext&, Bind&, File&, Local&) {};
  function.copy_to_finalize = [](duckdb::ClientContext&, Bind&, File& file) {
    engine::RaiseIfError(file.Cast<PartCopyFile>().writer->Close());
  };
  duckdb::ExtensionLoader(database.instance(), "tusk").RegisterFunction(std::move(function));
}

}  // namespace tusk::sql::pig
