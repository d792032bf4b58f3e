#include "sqlgateway/files/view.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <utility>

#include "common/base/try.h"
#include "common/text/csv_normalize.h"
#include "common/text/encoding.h"
#include "sqlgateway/files/record_text.h"
#include "sqlgateway/files/text_source.h"

namespace tusk::sql::files {
namespace {

constexpr std::string_view kPlainScheme = "dfs://", kNoEncoding = "-";
constexpr uint64_t kWholeBytes = 16 << 20;  // up to this a file is looked at whole

// Text that is made while it is read.
class MadeStream final : public dfs::InputStream {
 public:
  MadeStream(std::unique_ptr<dfs::InputStream> file, std::string path, MakeSource make)
      : file_(std::move(file)), path_(std::move(path)), make_(std::move(make)) {}

  Result<size_t> Read(std::span<std::byte> out) override {
    TUSK_ASSIGN(const size_t got, ReadAt(position_, out));
    position_ += got;
    return got;
  }
  Result<size_t> ReadAt(uint64_t offset, std::span<std::byte> out) override {
    if (!source_ || offset < begin_) {
      TUSK_TRY(file_->Seek(0));
      source_ = make_(*file_);
      text_.clear();
      begin_ = 0;
      ended_ = false;
    }
    while (!ended_ && offset >= begin_ + text_.size()) {
      begin_ += text_.size();
      text_.clear();
      auto more = source_->Next(&text_);
      if (!more.ok()) return more.status().WithContext(path_);
      ended_ = !*more;
    }
    const size_t at = static_cast<size_t>(std::min<uint64_t>(offset - begin_, text_.size()));
    const size_t got = std::min(out.size(), text_.size() - at);
    if (got > 0) std::memcpy(out.data(), text_.data() + at, got);
    return got;
  }
  Status Seek(uint64_t offset) override {
    position_ = offset;
    return OkStatus();
  }
  uint64_t position() const override { return position_; }
  uint64_t length() const override { return file_->length(); }
  const dfs::FileStatus& file() const override { return file_->file(); }

 private:
  const std::unique_ptr<dfs::InputStream> file_;
  const std::string path_;
  const MakeSource make_;
  std::unique_ptr<TextSource> source_;
  std::string text_;  // what lies in [begin_, begin_ + size)
  uint64_t begin_ = 0, position_ = 0;
  bool ended_ = false;
};

// Text that is there already.
class WholeStream final : public dfs::InputStream {
 public:
  WholeStream(dfs::FileStatus status, std::string text) : status_(std::move(status)), text_(std::move(text)) {}
  Result<size_t> Read(std::span<std::byte> out) override {
    TUSK_ASSIGN(const size_t got, ReadAt(position_, out));
    position_ += got;
    return got;
  }
  Result<size_t> ReadAt(uint64_t offset, std::span<std::byte> out) override {
    const size_t at = static_cast<size_t>(std::min<uint64_t>(offset, text_.size())),
                 got = std::min(out.size(), text_.size() - at);
    if (got > 0) std::memcpy(out.data(), text_.data() + at, got);
    return got;
  }
  Status Seek(uint64_t offset) override {
    position_ = offset;
    return OkStatus();
  }
  uint64_t position() const override { return position_; }
  uint64_t length() const override { return text_.size(); }
  const dfs::FileStatus& file() const override { return status_; }

 private:
  const dfs::FileStatus status_;
  const std::string text_;
  uint64_t position_ = 0;
};

Result<std::string> Beginning(dfs::InputStream& in, uint64_t bytes) {
  std::string head(static_cast<size_t>(std::min(bytes, in.length())), '\0');
  size_t done = 0;
  while (done < head.size()) {
    TUSK_ASSIGN(const size_t got, in.ReadAt(done, std::as_writable_bytes(std::span(head).subspan(done))));
    if (got == 0) break;
    done += got;
  }
  head.resize(done);
  return head;
}

std::string AdviseTableOption(std::string_view option) {
  const std::string setting(option);
  return "make it a table with " + setting + " (CREATE TABLE t () WITH (format = csv, " + setting + ", location = ...))";
}

// Returns "1.3=", or nothing if there are no such columns.
std::string FormatTextColumns(const std::vector<size_t>& columns) {
  std::string list;
  for (const size_t column : columns) list += std::to_string(column) + ".";
  if (!list.empty()) list.back() = '=';
  return list;
}

// Removes what FormatTextColumns wrote from the start of `segment`, if it is there.
std::vector<size_t> TakeTextColumns(std::string_view* segment) {
  std::vector<size_t> columns;
  for (std::string_view rest = *segment;;) {
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), columns.emplace_back());
    if (error != std::errc() || end == rest.data() + rest.size() || (*end != '.' && *end != '=')) return {};
    rest.remove_prefix(static_cast<size_t>(end - rest.data()) + 1);
    if (*end == '=') {
      *segment = rest;
      return columns;
    }
  }
}

}  // namespace

std::string UrlOf(const View& view, std::string_view place) {
  if (place.starts_with(kPlainScheme)) place.remove_prefix(kPlainScheme.size());
  const size_t slash = std::min(place.find('/'), place.size());
  return std::string(kViewSchemes[static_cast<size_t>(view.kind)]) + std::string(place.substr(0, slash)) + "/" +
         FormatTextColumns(view.text_columns) + (view.encoding.empty() ? std::string(kNoEncoding) : view.encoding) +
         std::string(place.substr(slash));
}

std::optional<ViewedPlace> ParseViewUrl(std::string_view url) {
  for (size_t kind = 0; kind < std::size(kViewSchemes); ++kind) {
    if (!url.starts_with(kViewSchemes[kind])) continue;
    url.remove_prefix(kViewSchemes[kind].size());
    const size_t begin = std::min(url.find('/'), url.size()), end = std::min(url.find('/', begin + 1), url.size());
    if (end <= begin + 1) return std::nullopt;
    std::string_view encoding = url.substr(begin + 1, end - begin - 1);
    std::vector<size_t> text_columns = TakeTextColumns(&encoding);
    return ViewedPlace{
        {static_cast<ViewKind>(kind), encoding == kNoEncoding ? "" : std::string(encoding), std::move(text_columns)},
        std::string(kPlainScheme) + std::string(url.substr(0, begin)) + std::string(url.substr(end))};
  }
  return std::nullopt;
}

Result<ViewedFile> Open(dfs::FileSystem& fs, const std::string& path, const View& view) {
  TUSK_ASSIGN(auto in, fs.Open(path));
  if (view.kind == ViewKind::kRecords)
    return ViewedFile{std::make_unique<MadeStream>(std::move(in), path, MakeRecordText), false};
  TUSK_ASSIGN(const std::string head, Beginning(*in, kWholeBytes));
  const bool is_whole = head.size() == in->length();
  TUSK_ASSIGN(text::TextDecoder decoder, text::TextDecoder::Make(view.encoding));
  std::string text;
  if (const Status decoded = decoder.Decode(head, is_whole, &text); !decoded.ok()) return decoded.WithContext(path);
  const bool is_plain = std::string_view(head).starts_with(text);  // all but a character that was cut off
  if (!is_whole) {
    if (is_plain) return ViewedFile{std::move(in), true};
    const MakeSource make = [encoding = view.encoding](dfs::InputStream& from) { return MakeDecodedText(from, encoding); };
    return ViewedFile{std::make_unique<MadeStream>(std::move(in), path, make), false};
  }
  if (view.kind == ViewKind::kCsv) {
    auto clean = text::NormalizeCsv(text, AdviseTableOption, view.text_columns);
    if (!clean.ok()) return clean.status().WithContext(path);
    if (*clean) return ViewedFile{std::make_unique<WholeStream>(in->file(), std::move(**clean)), true};
  }
  if (is_plain) return ViewedFile{std::move(in), true};
  return ViewedFile{std::make_unique<WholeStream>(in->file(), std::move(text)), true};
}

}  // namespace tusk::sql::files
