#include "dfs/client/copied_record.h"

#include <algorithm>
#include <span>
#include <utility>

#include "common/base/try.h"
#include "common/base/units.h"
#include "dfs/client/atomic_change.h"
#include "dfs/client/real_paths.h"
#include "dfs/client/versioned_listing.h"
#include "dfs/protocol/object_record.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs {
namespace {

Xattr RecordAsXattr(std::string_view record) { return {std::string(kObjectRecordXattr), std::string(record)}; }

// Unlike ListVersions, this follows symlinks.
Result<VersionedFile> FindWithRecord(FileSystem& files, const std::string& written_path) {
  TUSK_ASSIGN(std::string path, NormalizePath(written_path));
  TUSK_ASSIGN(VersionedListing found, ListVersions(files, {path, std::string(kObjectRecordXattr)}));
  if (!found.reached.status.symlink.empty()) {
    TUSK_ASSIGN(path, RealPaths(files).Of(path));
    if (path.empty()) path = "/";
    TUSK_ASSIGN(found, ListVersions(files, {path, std::string(kObjectRecordXattr)}));
  }
  if (found.reached.status.path != path) return NotFound(written_path + " does not exist");
  return std::move(found.reached);
}

bool IsRecordBound(const VersionedFile& file) {
  return !file.status.under_construction && ObjectRecord::Of(file.xattr).version == file.version;
}

Result<bool> BytesHaveEtag(FileSystem& files, const FileStatus& file, const ObjectRecord& record, const RecordProof& proof) {
  TUSK_ASSIGN(const auto in, files.Open(file.path));
  if (in->file().inode != file.inode) return false;
  std::vector<std::byte> buffer(std::min<uint64_t>(file.length, kMiB));
  return HasEtagOf(record, file.length, [&](uint64_t left) -> Result<Md5Sum> {
    Md5 md5;
    while (left > 0) {
      TUSK_ASSIGN(const size_t count, in->Read(std::span(buffer).first(std::min<uint64_t>(left, buffer.size()))));
      if (count == 0) return Aborted(file.path + " was truncated while it was compared with its ETag; copy it again");
      md5.Add(std::span(buffer).first(count));
      left -= count;
      TUSK_TRY(proof.progress(count));
    }
    return md5.Finish();
  });
}

// Returns whether the file has the record now. The proof is made between the lookup of the version and the change that needs it.
Result<bool> TryToBindRecord(FileSystem& files, const VersionedFile& file, const ObjectRecord& record, const RecordProof& proof) {
  const FileStatus& status = file.status;
  if (status.is_directory || status.under_construction || !file.is_readable || !record.DescribesLength(status.length))
    return false;
  if (IsRecordBound(file) && ObjectRecord::Of(file.xattr).fields == record.fields) return true;
  TUSK_ASSIGN(bool has_its_bytes, proof.is_exact_copy());
  if (!has_its_bytes) {
    TUSK_ASSIGN(has_its_bytes, BytesHaveEtag(files, status, record, proof));
  }
  if (!has_its_bytes) return false;
  AtomicChange change;
  change.conditions.push_back({.path = status.path, .inode = status.inode, .version = file.version});
  change.attributes.push_back(
      {.kind = AttributeChange::Kind::kVersionXattr, .path = status.path, .xattr = RecordAsXattr(record.fields)});
  TUSK_TRY(ChangeAtomically(files, change));
  return true;
}

}  // namespace

std::string ExtractObjectRecord(std::vector<Xattr>* xattrs) {
  const auto found = std::ranges::find(*xattrs, kObjectRecordXattr, &Xattr::name);
  if (found == xattrs->end()) return "";
  std::string record = std::move(found->value);
  xattrs->erase(found);
  return record;
}

Result<bool> HasBoundRecord(FileSystem& files, const std::string& path) {
  TUSK_ASSIGN(const VersionedFile file, FindWithRecord(files, path));
  return IsRecordBound(file);
}

// The checksums notice another file that has had either path meanwhile. Alone they would prove too little: all files of one length
// that end with their own CRC have the same.
Result<bool> IsExactCopy(FileSystem& from, const FileStatus& source, std::string_view record, FileSystem& to,
                         const std::string& path) {
  TUSK_ASSIGN(const VersionedFile now, FindWithRecord(from, source.path));
  const bool is_unchanged = !source.under_construction && now.status.inode == source.inode &&
                            now.status.length == source.length && now.status.modified_ms == source.modified_ms;
  if (!is_unchanged || now.xattr != record || !IsRecordBound(now)) return false;
  TUSK_ASSIGN(const FileChecksum original, from.Checksum(source.path));
  TUSK_ASSIGN(const FileChecksum copy, to.Checksum(path));
  return original.crc32c == copy.crc32c;
}

Status WriteCopiedRecord(FileSystem& files, const std::string& path, const std::string& record, const RecordProof& proof) {
  TUSK_ASSIGN(const VersionedFile file, FindWithRecord(files, path));
  TUSK_ASSIGN(const bool is_bound, TryToBindRecord(files, file, ObjectRecord::Of(record), proof));
  if (is_bound || (!file.status.is_directory && IsRecordBound(file))) return OkStatus();
  return files.SetXattr(path, RecordAsXattr(ObjectRecord::Of(record).Unbound()), XattrWrite::kAny);
}

Status CopyObjectRecord(FileSystem& from, const FileStatus& source, FileSystem& to, const std::string& path) {
  TUSK_ASSIGN(std::vector<Xattr> xattrs, from.GetXattrs(source.path, {}));
  const std::string record = ExtractObjectRecord(&xattrs);
  if (record.empty()) return OkStatus();
  return WriteCopiedRecord(to, path, record, {.is_exact_copy = [&] { return IsExactCopy(from, source, record, to, path); }});
}

Status SetCopiedXattr(FileSystem& files, const std::string& path, const Xattr& xattr, XattrWrite how) {
  if (xattr.name != kObjectRecordXattr) return files.SetXattr(path, xattr, how);
  const ObjectRecord record = ObjectRecord::Of(xattr.value);
  TUSK_ASSIGN(const VersionedFile file, FindWithRecord(files, path));
  const bool will_be_refused = how == (file.xattr.empty() ? XattrWrite::kReplace : XattrWrite::kCreate);
  if (!will_be_refused) {
    TUSK_ASSIGN(const bool is_bound, TryToBindRecord(files, file, record, {}));
    if (is_bound) return OkStatus();
  }
  return files.SetXattr(path, RecordAsXattr(record.Unbound()), how);
}

}  // namespace tusk::dfs
