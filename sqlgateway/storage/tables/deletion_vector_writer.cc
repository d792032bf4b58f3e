#include "sqlgateway/storage/tables/deletion_vector_writer.h"

#include <algorithm>
#include <boost/json.hpp>
#include <span>

#include "sqlgateway/storage/tables/deletion_vector_format.h"
#include "sqlgateway/storage/tables/uuid.h"

namespace tusk::sql::tables {
namespace {

void AppendLittleEndian(uint64_t number, size_t bytes, std::string* out) {
  for (size_t i = 0; i < bytes; ++i) out->push_back(static_cast<char>(number >> (8 * i)));
}

void AppendBigEndian32(uint64_t number, std::string* out) {
  for (int shift = 24; shift >= 0; shift -= 8) out->push_back(static_cast<char>(number >> shift));
}

// The rows whose numbers differ only in their low 16 bits.
struct RoaringContainer {
  uint64_t key = 0, count = 0;
  RowRanges runs{};

  size_t RunBytes() const { return 2 + 4 * runs.size(); }
  size_t PlainBytes() const { return count <= kMaxInList ? 2 * count : kRowsOfContainer / 8; }
  bool UsesRuns() const { return RunBytes() < PlainBytes(); }
};

std::vector<RoaringContainer> ContainersOf(const RowRanges& ranges) {
  std::vector<RoaringContainer> containers;
  for (RowRange range : ranges) {
    while (range.begin < range.end) {
      const uint64_t key = range.begin / kRowsOfContainer, first = key * kRowsOfContainer;
      const uint64_t length = std::min<uint64_t>(range.end - first, kRowsOfContainer) - (range.begin - first);
      if (containers.empty() || containers.back().key != key) containers.push_back({key});
      containers.back().runs.push_back({range.begin - first, range.begin - first + length});
      containers.back().count += length;
      range.begin += length;
    }
  }
  return containers;
}

void AppendContainerBody(const RoaringContainer& container, std::string* out) {
  if (container.UsesRuns()) {
    AppendLittleEndian(container.runs.size(), 2, out);
    for (const RowRange& run : container.runs) {
      AppendLittleEndian(run.begin, 2, out);
      AppendLittleEndian(run.end - run.begin - 1, 2, out);
    }
    return;
  }
  const bool is_list = container.count <= kMaxInList;
  const size_t start = out->size();
  if (!is_list) out->append(container.PlainBytes(), '\0');
  for (const RowRange& run : container.runs) {
    for (uint64_t row = run.begin; row < run.end; ++row) {
      if (is_list) {
        AppendLittleEndian(row, 2, out);
      } else {
        char& byte = (*out)[start + row / 8];
        byte = static_cast<char>(byte | (1 << (row % 8)));
      }
    }
  }
}

std::string RoaringBitmapOf(std::span<const RoaringContainer> containers) {
  std::string out;
  const bool has_runs = std::ranges::any_of(containers, &RoaringContainer::UsesRuns);
  if (has_runs) {
    AppendLittleEndian(kRunCookie | ((containers.size() - 1) << 16), 4, &out);
    for (size_t i = 0; i < containers.size(); ++i) {
      if (i % 8 == 0) out.push_back('\0');
      if (containers[i].UsesRuns()) out.back() = static_cast<char>(out.back() | (1 << (i % 8)));
    }
  } else {
    AppendLittleEndian(kPlainCookie, 4, &out);
    AppendLittleEndian(containers.size(), 4, &out);
  }
  for (const RoaringContainer& container : containers) {
    AppendLittleEndian(container.key, 2, &out);
    AppendLittleEndian(container.count - 1, 2, &out);
  }
  if (!has_runs || containers.size() >= kOffsetsFrom) {
    size_t offset = out.size() + 4 * containers.size();
    for (const RoaringContainer& container : containers) {
      AppendLittleEndian(offset, 4, &out);
      offset += std::min(container.RunBytes(), container.PlainBytes());
    }
  }
  for (const RoaringContainer& container : containers) AppendContainerBody(container, &out);
  return out;
}

// The length of `bytes` is a multiple of 4.
std::string EncodeZ85(std::string_view bytes) {
  std::string text;
  for (size_t at = 0; at < bytes.size(); at += 4) {
    uint64_t value = 0;
    for (const char byte : bytes.substr(at, 4)) value = (value << 8) | static_cast<uint8_t>(byte);
    text.append(5, '\0');
    for (size_t i = 1; i <= 5; ++i, value /= kZ85Digits.size()) text[text.size() - i] = kZ85Digits[value % kZ85Digits.size()];
  }
  return text;
}

}  // namespace

RowRanges WithRows(const RowRanges& ranges, const std::vector<uint64_t>& rows) {
  RowRanges all;
  all.reserve(ranges.size() + std::min(rows.size(), ranges.size()));
  const auto add = [&all](RowRange range) {
    if (all.empty() || all.back().end < range.begin) return all.push_back(range);
    all.back().end = std::max(all.back().end, range.end);
  };
  auto range = ranges.begin();
  for (const uint64_t row : rows) {
    for (; range != ranges.end() && range->begin <= row; ++range) add(*range);
    add({row, row + 1});
  }
  std::for_each(range, ranges.end(), add);
  return all;
}

std::string SerializeDeletedRows(const RowRanges& ranges) {
  const std::vector<RoaringContainer> containers = ContainersOf(ranges);
  std::string bitmaps, out;
  uint64_t count = 0;
  for (auto begin = containers.begin(); begin != containers.end(); ++count) {
    const uint64_t high = begin->key >> 16;
    const auto end =
        std::find_if(begin, containers.end(), [high](const RoaringContainer& next) { return next.key >> 16 != high; });
    AppendLittleEndian(high, 4, &bitmaps);
    bitmaps += RoaringBitmapOf({&*begin, static_cast<size_t>(end - begin)});
    begin = end;
  }
  AppendLittleEndian(kPortableArray, 4, &out);
  AppendLittleEndian(count, 8, &out);
  return out + bitmaps;
}

// The first byte is the version of the format.
DeletionVectorFile::DeletionVectorFile() : uuid_(RandomUuid()), bytes_(1, '\1') {}

std::string DeletionVectorFile::name() const { return DeletionVectorFileName(uuid_); }

std::string DeletionVectorFile::Add(const RowRanges& deleted) {
  const std::string bitmap = SerializeDeletedRows(deleted);
  const size_t offset = bytes_.size();
  AppendBigEndian32(bitmap.size(), &bytes_);
  bytes_ += bitmap;
  AppendBigEndian32(DeletionVectorChecksum(bitmap), &bytes_);
  return boost::json::serialize(boost::json::object{{"storageType", "u"},
                                                    {"pathOrInlineDv", EncodeZ85(uuid_)},
                                                    {"offset", offset},
                                                    {"sizeInBytes", bitmap.size()},
                                                    {"cardinality", CountRows(deleted)}});
}

}  // namespace tusk::sql::tables
