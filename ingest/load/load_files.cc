#include "ingest/load/load_files.h"

#include <openssl/sha.h>
#include <sys/file.h>
#include <sys/stat.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "common/base/byte_codec.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/cli/progress.h"
#include "common/net/token.h"
#include "common/storage/private_files.h"
#include "common/text/ascii.h"
#include "ingest/load/local_text.h"
#include "ingest/load/local_workbook.h"
#include "ingest/load/row_splitter.h"

namespace tusk::sql::load {
namespace {

constexpr int kLineBits = 40;  // of a row's tag; the others are the number of its file
constexpr size_t kMaxBadRows = 20;
constexpr std::chrono::milliseconds kKeepStates = std::chrono::days(30);

struct Inputs {
  std::string identity;
  uint64_t bytes = 0;
  bool are_files = true;  // and no pipes
};

// A table of the same name that was created anew is another, and so is a file that was changed.
Result<Inputs> LookAt(const WriteStream& table, const LoadOptions& options) {
  Inputs inputs;
  ByteWriter facts;
  const ReadOptions& read = options.read;
  for (const std::string& text : {text::ToLower(table.name), read.format, read.encoding, read.decimal, read.dates})
    facts.Text(text);
  facts.Signed(table.created_ms);
  facts.Number(read.columns.size() << 2 | read.has_header << 1 | read.ignores_unknown_fields);
  for (const std::string& column : read.columns) facts.Text(column);
  if (!read.empty_rows.empty() || !read.totals.empty()) facts.Text(read.empty_rows + "," + read.totals);
  if (!read.sheet.empty()) facts.Text("sheet " + read.sheet);
  for (const std::string& path : options.files) {
    struct stat file {};
    if (path != kStandardInput && ::stat(path.c_str(), &file) != 0) return FromErrno(errno, "cannot open " + path);
    if (S_ISDIR(file.st_mode)) return Status(Code::kIsADirectory, path + " is a folder; name its files, as in " + path + "/*");
    inputs.are_files &= S_ISREG(file.st_mode);
    if (!S_ISREG(file.st_mode)) continue;
    std::error_code ignored;
    facts.Text(std::filesystem::canonical(path, ignored).string());
    for (const int64_t number : {file.st_size, file.st_mtim.tv_sec, file.st_mtim.tv_nsec}) facts.Signed(number);
    inputs.bytes += static_cast<uint64_t>(file.st_size);
  }
  net::WireKey digest;
  ::SHA256(reinterpret_cast<const unsigned char*>(facts.view().data()), facts.view().size(),
           reinterpret_cast<unsigned char*>(digest.data()));
  inputs.identity = net::ToText(digest).substr(0, 32);
  return inputs;
}

// As the XDG Base Directory Specification has it.
Result<std::string> StateFolder(storage::Disk& disk) {
  const char *const state = std::getenv("XDG_STATE_HOME"), *const home = std::getenv("HOME");
  const bool is_told = state != nullptr && *state == '/';
  if (!is_told && home == nullptr) return InvalidArgument("HOME is not set");
  const std::string folder = (is_told ? state : std::string(home) + "/.local/state") + "/tusk/loads";
  TUSK_TRY(storage::MakePrivateDirectory(folder, {.closed = {"*"}}));
  TUSK_ASSIGN(const auto files, disk.List(folder));
  for (const storage::FileInfo& file : files) {
    if (Clock::System().WallMillis() - file.modified_ms > kKeepStates.count())
      (void)disk.Remove(storage::JoinPath(folder, file.name));
  }
  return folder;
}

Result<std::unique_ptr<storage::File>> LockState(storage::Disk& disk, const std::string& state_file) {
  TUSK_ASSIGN(auto lock, disk.Open(state_file + ".lock", storage::OpenMode::kTruncate));
  if (::flock(lock->fd(), LOCK_EX | LOCK_NB) == 0) return lock;
  return AlreadyExists("another tusk ingest load is at work with the state " + state_file + "; wait for its end");
}

Status AddFile(const WriteStream& table, const LoadOptions& options, uint64_t number, RowWriter& writer, cli::Progress& progress,
               const std::function<Status(const std::vector<RowError>&)>& refused) {
  const std::string& path = options.files[number];
  ReadOptions read = options.read;
  read.is_workbook = IsLocalWorkbook(path);
  if (!read.is_workbook && !read.sheet.empty()) return InvalidArgument(path + " is no .xlsx file, so --sheet does not apply");
  if (read.format.empty()) read.format = read.is_workbook ? "csv" : FormatOfName(path);
  RowSplitter splitter(table.columns, read);
  const auto take = [&](const TextPiece& piece) {
    if (piece.last && piece.has_assumed_latin && options.on_assumed_latin) options.on_assumed_latin(path);
    splitter.Append(piece.text, piece.last);
    while (true) {
      const auto row = splitter.Next();
      const uint64_t tag = number << kLineBits | splitter.line();
      if (!row.ok() && splitter.line() == 0) return row.status().WithContext(path);
      if (!row.ok()) {
        TUSK_TRY(writer.Flush());  // which may know of bad rows before this one
        return refused({{tag, row.status().message(), ""}});
      }
      if (!*row) return progress.Add(piece.file_bytes), OkStatus();
      TUSK_TRY(writer.Add(**row, tag));
    }
  };
  return read.is_workbook ? ReadLocalWorkbook(path, read, take) : ReadLocalText(path, read.encoding, take);
}

}  // namespace

Result<LoadResult> LoadFiles(const IngestClient& client, const std::string& table, const LoadOptions& options,
                             bool shows_progress, std::vector<BadRow>* bad_rows) {
  storage::Disk& disk = storage::Disk::Posix();
  TUSK_ASSIGN(const WriteStream known, client.GetTable(table));
  TUSK_ASSIGN(const Inputs inputs, LookAt(known, options));
  LoadSteps steps{table, inputs.identity, options.state_file, inputs.are_files, options.again, {}, {}};
  // Nothing tells what comes through a pipe from what came the last time, unless the user names a state for it.
  if (steps.state_file.empty() && inputs.are_files) {
    const auto folder = StateFolder(disk);
    TUSK_TRY(folder.status().WithContext("the state of the load needs a place, which --state can name"));
    steps.state_file = storage::JoinPath(*folder, inputs.identity);
  }
  std::unique_ptr<storage::File> lock;
  if (!steps.state_file.empty()) {
    steps.state_file = std::filesystem::absolute(steps.state_file);
    TUSK_ASSIGN(lock, LockState(disk, steps.state_file));
  }
  steps.refused = [&](const std::vector<RowError>& errors) {
    for (const RowError& error : std::span(errors).first(std::min(errors.size(), kMaxBadRows)))
      bad_rows->push_back({options.files[error.tag >> kLineBits], error.tag & ((uint64_t{1} << kLineBits) - 1), error.message});
    return InvalidArgument("nothing was loaded into " + table + ", as rows do not fit; mend those named, and load again");
  };
  steps.add_rows = [&](RowWriter& writer) {
    cli::Progress progress({.label = "load",
                            .total = inputs.are_files ? inputs.bytes : 0,
                            .plain_every = std::chrono::seconds(10),
                            .enabled = shows_progress});
    writer.IgnoreUnknownFields(options.read.ignores_unknown_fields);
    for (uint64_t number = 0; number < options.files.size(); ++number)
      TUSK_TRY(AddFile(known, options, number, writer, progress, steps.refused));
    return writer.Flush();
  };
  return LoadOnce(client, disk, steps);
}

}  // namespace tusk::sql::load
