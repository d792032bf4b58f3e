#include "ingest/databases/verify/comparison.h"

#include <glog/logging.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstring>
#include <map>
#include <memory>
#include <numeric>
#include <thread>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_quoting.h"

namespace tusk::databases {
namespace {

constexpr size_t kBucketCount = 1 << 16, kShownValueBytes = 60;
// No bucket of a table with a real key comes near this many rows.
constexpr size_t kMaxKeptRows = 1'000'000;

using RowDigest = std::array<uint64_t, 2>;

// Holds the canonical form of one row at a time.
class CanonicalRow {
 public:
  CanonicalRow(const std::vector<ValueForm>& forms, const std::vector<size_t>& key) : forms_(forms), key_(key) {}

  // Each value is followed by its length, or by a length that no value has for NULL, so different rows have different texts.
  void Set(Row row) {
    text_.clear();
    starts_.assign(1, 0);
    for (size_t i = 0; i < row.size(); ++i) {
      if (row[i]) AppendCanonicalValue(forms_[i], *row[i], text_);
      const uint32_t length = row[i] ? static_cast<uint32_t>(text_.size() - starts_.back()) : UINT32_MAX;
      text_.append(reinterpret_cast<const char*>(&length), sizeof length);
      starts_.push_back(text_.size());
    }
    key_text_.clear();
    for (const size_t column : key_) key_text_ += Value(column);
  }
  size_t Bucket() const { return std::hash<std::string>()(key_text_) % kBucketCount; }
  RowDigest OfRow() { return Digest(text_); }
  RowDigest OfKey() { return Digest(key_text_); }
  RowDigest OfValue(size_t column) { return Digest(Value(column)); }

 private:
  std::string_view Value(size_t column) const {
    return std::string_view(text_).substr(starts_[column], starts_[column + 1] - starts_[column]);
  }
  RowDigest Digest(std::string_view bytes) {
    std::array<unsigned char, EVP_MAX_MD_SIZE> all{};
    CHECK(EVP_DigestInit_ex2(context_.get(), sha256_.get(), nullptr) == 1 &&
          EVP_DigestUpdate(context_.get(), bytes.data(), bytes.size()) == 1 &&
          EVP_DigestFinal_ex(context_.get(), all.data(), nullptr) == 1);
    RowDigest digest{};
    std::memcpy(digest.data(), all.data(), sizeof digest);
    return digest;
  }

  const std::vector<ValueForm>& forms_;
  const std::vector<size_t>& key_;
  std::string text_, key_text_;
  std::vector<size_t> starts_;
  std::unique_ptr<EVP_MD, decltype(&EVP_MD_free)> sha256_{EVP_MD_fetch(nullptr, "SHA256", nullptr), EVP_MD_free};
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context_{EVP_MD_CTX_new(), EVP_MD_CTX_free};
};

struct BucketSum {
  uint64_t rows = 0;
  RowDigest sum{};
  bool operator==(const BucketSum&) const = default;
};

// A reader that fails sets `has_failed`, which ends the other one with kCancelled.
Status SumBuckets(const ComparedRows& rows, const std::vector<size_t>& key, std::atomic<bool>& has_failed,
                  std::vector<BucketSum>& buckets) {
  CanonicalRow canonical(rows.forms, key);
  Status read = rows.read([&](Row row) {
    if (has_failed) return Status(Code::kCancelled, "the other side could not be read");
    canonical.Set(row);
    BucketSum& bucket = buckets[canonical.Bucket()];
    const RowDigest digest = canonical.OfRow();
    bucket = {bucket.rows + 1, {bucket.sum[0] + digest[0], bucket.sum[1] + digest[1]}};
    return OkStatus();
  });
  if (!read.ok()) has_failed = true;
  return read;
}

std::string ShownValue(const Field& value) {
  if (!value) return "NULL";
  size_t length = std::min(value->size(), kShownValueBytes);
  while (length < value->size() && length > 0 && ((*value)[length] & 0xC0) == 0x80) --length;
  std::string shown(value->substr(0, length));
  const auto is_plain = [](char c) { return text::IsDigit(c) || c == '-' || c == '.'; };
  if (length == value->size() && length > 0 && std::ranges::all_of(shown, is_plain)) return shown;
  std::ranges::replace_if(
      shown, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }, '?');
  return text::QuoteSqlString(shown) + (length < value->size() ? "... (" + std::to_string(value->size()) + " bytes)" : "");
}

struct KeptRow {
  // How much more often the source has it than the copy.
  int64_t surplus = 0;
  std::vector<std::string> shown;
  std::vector<RowDigest> digests;
};
// By the digests of the key and of the row.
using KeptRows = std::map<std::pair<RowDigest, RowDigest>, KeptRow>;

Status KeepRows(const ComparedRows& rows, const std::vector<size_t>& key, const std::vector<bool>& is_chosen, int sign,
                KeptRows& kept) {
  CanonicalRow canonical(rows.forms, key);
  return rows.read([&](Row row) {
    canonical.Set(row);
    if (!is_chosen[canonical.Bucket()]) return OkStatus();
    const auto [entry, is_new] = kept.try_emplace({canonical.OfKey(), canonical.OfRow()});
    for (size_t i = 0; is_new && i < row.size(); ++i) {
      entry->second.shown.push_back(ShownValue(row[i]));
      entry->second.digests.push_back(canonical.OfValue(i));
    }
    entry->second.surplus += sign;
    if (entry->second.surplus == 0) kept.erase(entry);
    if (kept.size() <= kMaxKeptRows) return OkStatus();
    return FailedPrecondition("the rows differ, but too many of them have the same key to say which; choose another --key");
  });
}

std::string ShownKey(const ComparedColumns& columns, const std::vector<size_t>& key, const KeptRow& row) {
  std::string names, values;
  for (const size_t column : key) {
    names += (names.empty() ? "" : ", ") + columns.names[column];
    values += (values.empty() ? "" : ", ") + row.shown[column];
  }
  return "(" + names + ")=(" + values + ")";
}

std::string DifferentValues(const ComparedColumns& columns, const KeptRow& source, const KeptRow& copy) {
  std::string detail;
  for (size_t i = 0; i < columns.names.size(); ++i) {
    if (source.digests[i] == copy.digests[i]) continue;
    detail += (detail.empty() ? "" : "; ") + columns.names[i] + " is " + source.shown[i] + " in the source and " + copy.shown[i] +
              " in the copy";
  }
  return detail;
}

std::vector<RowDifference> PairRows(const ComparedColumns& columns, const std::vector<size_t>& key, const KeptRows& kept) {
  using Kind = RowDifference::Kind;
  std::vector<RowDifference> differences;
  for (auto first = kept.begin(); first != kept.end();) {
    const auto end = std::find_if(first, kept.end(), [&](const auto& other) { return other.first.first != first->first.first; });
    const KeptRow &one = first->second, &last = std::prev(end)->second;
    if (std::distance(first, end) == 2 && one.surplus * last.surplus == -1) {
      differences.push_back({Kind::kDifferent, ShownKey(columns, key, one),
                             one.surplus > 0 ? DifferentValues(columns, one, last) : DifferentValues(columns, last, one)});
      first = end;
    }
    for (; first != end; ++first) {
      const KeptRow& row = first->second;
      differences.push_back({row.surplus > 0 ? Kind::kMissing : Kind::kExtra, ShownKey(columns, key, row), "",
                             static_cast<uint64_t>(std::abs(row.surplus))});
    }
  }
  // Shorter keys come first, which sorts integers by value.
  std::ranges::sort(differences, {},
                    [](const RowDifference& one) { return std::tuple(one.key.size(), std::string_view(one.key), one.kind); });
  return differences;
}

}  // namespace

Result<Comparison> CompareRows(const ComparedColumns& columns, const ComparedRows& source, const ComparedRows& copy,
                               uint64_t max_values) {
  std::vector<size_t> key = columns.key;
  if (key.empty()) {
    key.resize(columns.names.size());
    std::iota(key.begin(), key.end(), 0);
  }
  std::vector<BucketSum> source_sums(kBucketCount), copy_sums(kBucketCount);
  std::atomic<bool> has_failed = false;
  Status copy_read;
  std::thread copy_reader([&] { copy_read = SumBuckets(copy, key, has_failed, copy_sums); });
  const Status source_read = SumBuckets(source, key, has_failed, source_sums);
  copy_reader.join();
  if (copy_read.code() != Code::kCancelled) TUSK_TRY(copy_read);
  TUSK_TRY(source_read);
  TUSK_TRY(copy_read);

  Comparison comparison;
  std::vector<bool> is_chosen(kBucketCount);
  uint64_t values = 0;
  for (size_t i = 0; i < kBucketCount; ++i) {
    comparison.source_rows += source_sums[i].rows;
    comparison.copy_rows += copy_sums[i].rows;
    if (source_sums[i] == copy_sums[i]) continue;
    is_chosen[i] = values < max_values;
    comparison.is_complete &= is_chosen[i];
    values += (source_sums[i].rows + copy_sums[i].rows) * columns.names.size();
  }
  if (values == 0) return comparison;
  KeptRows kept;
  TUSK_TRY(KeepRows(source, key, is_chosen, 1, kept));
  TUSK_TRY(KeepRows(copy, key, is_chosen, -1, kept));
  comparison.differences = PairRows(columns, key, kept);
  if (comparison.differences.empty()) return Aborted("the rows have changed while they were compared; try again");
  return comparison;
}

std::string ComparisonReport(const std::string& table, const Comparison& comparison, size_t max_lines) {
  const std::string source_rows = std::to_string(comparison.source_rows);
  if (comparison.differences.empty()) return table + ": equal, rows: " + source_rows + "\n";
  constexpr std::array<const char*, 3> kKindNames = {"different", "missing", "extra"};
  std::array<uint64_t, 3> counts{};
  std::string lines;
  size_t listed = 0;
  for (const RowDifference& one : comparison.differences) {
    const auto kind = static_cast<size_t>(one.kind);
    counts[kind] += one.rows;
    if (++listed > max_lines) continue;
    lines += std::string("  ") + kKindNames[kind] + " " + one.key + (one.detail.empty() ? "" : ": " + one.detail) +
             (one.rows > 1 ? ", " + std::to_string(one.rows) + " times\n" : "\n");
  }
  std::string report = table + ": NOT EQUAL, rows: " + source_rows + " in the source, " + std::to_string(comparison.copy_rows) +
                       " in the copy; " + (comparison.is_complete ? "" : "at least ");
  for (size_t kind = 0; kind < counts.size(); ++kind)
    report += std::to_string(counts[kind]) + " " + kKindNames[kind] + (kind + 1 < counts.size() ? ", " : "\n");
  return report + lines + (listed > max_lines ? "  and " + std::to_string(listed - max_lines) + " more\n" : "");
}

}  // namespace tusk::databases
