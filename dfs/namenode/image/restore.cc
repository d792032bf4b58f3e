#include "dfs/namenode/image/restore.h"

#include <array>
#include <cstring>

#include "common/base/try.h"
#include "dfs/namenode/image/image_folder.h"
#include "dfs/namenode/image/image_reader.h"
#include "dfs/namenode/image/image_writer.h"
#include "dfs/namenode/storage_folder.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kImageClusterIdOffset = 16;
// The log's first segment holds no entry yet. The NameNode allocates the next ones in its configured size.
constexpr uint64_t kRestoredSegmentBytes = 1 << 20;

Result<std::unique_ptr<ImageReader>> OpenImageOfAnyCluster(storage::Disk& disk, const std::string& path) {
  TUSK_ASSIGN(const auto file, disk.Open(path, storage::OpenMode::kRead));
  std::array<std::byte, sizeof(uint64_t)> bytes{};
  TUSK_TRY(storage::ReadExactly(*file, kImageClusterIdOffset, bytes));
  uint64_t cluster_id = 0;
  std::memcpy(&cluster_id, bytes.data(), sizeof cluster_id);
  return ImageReader::Open(disk, path, cluster_id);
}

Status CopyVerifiedImage(storage::Disk& disk, const std::string& from, const std::string& to) {
  TUSK_ASSIGN(const auto reader, OpenImageOfAnyCluster(disk, from));
  TUSK_ASSIGN(const auto writer, ImageWriter::Create(disk, to, reader->header()));
  TUSK_TRY(reader->Read([&](std::string_view key, std::string_view value) { return writer->Add(key, value); }));
  return writer->Finish().status();
}

}  // namespace

Result<ImageSummary> SummarizeImage(storage::Disk& disk, const std::string& path) {
  TUSK_ASSIGN(const auto reader, OpenImageOfAnyCluster(disk, path));
  std::optional<Meta> meta;
  TUSK_TRY(reader->Read([&](std::string_view key, std::string_view value) {
    if (key == kMetaKey) meta = DecodeMeta(value);
    return OkStatus();
  }));
  if (!meta || meta->applied != reader->header().applied || reader->header().cluster_id == 0) {
    return Corruption("the image " + path + " is damaged: its counters do not match its header");
  }
  return ImageSummary{reader->header().cluster_id, *meta};
}

Status RestoreFromImage(storage::Disk& disk, const std::string& path, const metadata::SmallFiles& small_files,
                        const std::string& directory, int64_t now_ms) {
  TUSK_ASSIGN(const ImageSummary image, SummarizeImage(disk, path));
  const auto now = static_cast<uint64_t>(now_ms);
  const Meta& meta = image.meta;
  TUSK_TRY(metadata::BeginRestore(disk, directory));
  TUSK_ASSIGN(const auto folder, StorageFolder::OpenForRestore(disk, directory, image.cluster_id));
  ImageFolder images(disk, folder->image_directory());
  TUSK_TRY(images.Prepare());
  TUSK_TRY(CopyVerifiedImage(disk, path, images.PathOf(meta.applied)));
  {
    coordination::Log::Options options = folder->log_options();
    options.segment_bytes = kRestoredSegmentBytes;
    options.spare_segments = 0;
    TUSK_ASSIGN(const auto log, coordination::Log::Open(disk, std::move(options)));
    TUSK_TRY(log->SetHardState({.term = now}));
    if (meta.applied > 0) TUSK_TRY(log->Reset(meta.applied + 1, now));
  }
  for (const char* name : kBackedUpFiles) {
    const auto found = small_files.find(name);
    if (found != small_files.end())
      TUSK_TRY(storage::WriteFileAtomically(disk, storage::JoinPath(directory, name), found->second));
  }
  TUSK_TRY(folder->SaveIdentity(image.cluster_id));
  return metadata::EndRestore(disk, directory);
}

}  // namespace tusk::dfs::namenode
