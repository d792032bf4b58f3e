#include "cluster/cli/hadoop_files.h"

#include <expat.h>

#include <algorithm>
#include <filesystem>
#include <memory>

#include "common/base/try.h"
#include "common/storage/disk.h"
#include "common/text/expat_line.h"
#include "dfs/protocol/hadoop_settings.h"

namespace tusk::cluster {
namespace {

constexpr size_t kMaxFileBytes = 4 << 20;
constexpr std::string_view kBlanks = " \t\r\n";

// They are no settings but flags of a job, which takes them by -D.
constexpr std::string_view kOfSingleJobs[] = {
    "mapred.job.priority",    "mapred.job.queue.name",   "mapred.output.compress", "mapred.reduce.tasks",
    "mapreduce.job.priority", "mapreduce.job.queuename", "mapreduce.job.reduces",  "mapreduce.output.fileoutputformat.compress",
};

// <configuration><property><name>N</name><value>V</value></property> ...; what else a property has (final, description) is
// skipped.
class Reader {
 public:
  void Begin(std::string_view element) {
    ++depth_;
    text_ = nullptr;
    if (depth_ == 1) is_configuration_ = element == "configuration";
    if (depth_ == 2 && element == "property") property_ = {};
    if (depth_ == 3 && element == "name") text_ = &property_.first;
    if (depth_ == 3 && element == "value") text_ = &property_.second;
  }
  void End(std::string_view element) {
    text_ = nullptr;
    if (depth_ == 3 && element == "name") std::erase_if(property_.first, [](char c) { return kBlanks.find(c) != kBlanks.npos; });
    if (depth_-- == 2 && element == "property" && !property_.first.empty()) properties_.push_back(std::move(property_));
  }
  void Text(std::string_view text) {
    if (text_ != nullptr) text_->append(text);
  }
  bool is_configuration() const { return is_configuration_; }
  NamedTexts TakeProperties() { return std::move(properties_); }

 private:
  int depth_ = 0;
  bool is_configuration_ = false;
  std::pair<std::string, std::string> property_;
  std::string* text_ = nullptr;  // where the text of the open element goes
  NamedTexts properties_;
};

Reader& ReaderOf(void* data) { return *static_cast<Reader*>(data); }

}  // namespace

Result<NamedTexts> ParseHadoopXml(std::string_view text) {
  Reader reader;
  const std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> parser(XML_ParserCreate(nullptr), XML_ParserFree);
  XML_SetUserData(parser.get(), &reader);
  XML_SetElementHandler(
      parser.get(), [](void* data, const char* element, const char**) { ReaderOf(data).Begin(element); },
      [](void* data, const char* element) { ReaderOf(data).End(element); });
  XML_SetCharacterDataHandler(parser.get(), [](void* data, const char* piece, int length) {
    ReaderOf(data).Text({piece, static_cast<size_t>(length)});
  });
  if (text.size() > kMaxFileBytes) return InvalidArgument("the file is larger than 4 MiB");
  if (XML_Parse(parser.get(), text.data(), static_cast<int>(text.size()), XML_TRUE) != XML_STATUS_OK) {
    return InvalidArgument("line " + std::to_string(CurrentLine(parser.get())) +
                           " is no XML: " + XML_ErrorString(XML_GetErrorCode(parser.get())));
  }
  if (!reader.is_configuration()) return InvalidArgument("the file has no <configuration>, as Hadoop's files have");
  return reader.TakeProperties();
}

namespace {

std::string VariableIn(const std::string& name, const std::string& value) {
  return name + " is " + value + ", and variables are not replaced here; write the value";
}

Result<NamedTexts> ReadProperties(const std::string& path) {
  const std::string what = "cannot use Hadoop's configuration file " + path;
  const auto text = storage::ReadFile(storage::Disk::Posix(), path, kMaxFileBytes);
  if (!text.ok()) return text.status().WithContext(what);
  auto properties = ParseHadoopXml(*text);
  if (!properties.ok()) return properties.status().WithContext(what);
  return properties;
}

}  // namespace

Result<std::vector<std::string>> WithPropertiesOfFiles(const std::vector<std::string>& words) {
  if (words.empty() || words.front() != "streaming") return words;
  std::vector<std::string> properties{words.front()}, rest;
  for (size_t i = 1; i < words.size(); ++i) {
    const bool names_file = words[i] == "-conf" || words[i] == "-additionalconfspec";
    if (!names_file || i + 1 == words.size() || !words[i + 1].ends_with(".xml")) {
      rest.push_back(words[i]);
      continue;
    }
    TUSK_ASSIGN(const NamedTexts read, ReadProperties(words[++i]));
    for (const auto& [name, value] : read) {
      if (value.find("${") != std::string::npos) return InvalidArgument(words[i] + ": " + VariableIn(name, value));
      properties.insert(properties.end(), {"-D", name + "=" + value});
    }
  }
  properties.insert(properties.end(), rest.begin(), rest.end());
  return properties;
}

Result<HadoopFileSettings> ReadHadoopFile(const std::string& path) {
  TUSK_ASSIGN(const NamedTexts properties, ReadProperties(path));
  HadoopFileSettings found;
  found.properties = properties;
  for (const auto& [name, value] : properties) {
    const auto meaning = dfs::FromHadoopProperty(name, value);
    if (!meaning.ok()) {
      found.refused.push_back(path + ": " + meaning.status().message());
    } else if (*meaning && value.find("${") != std::string::npos) {
      found.refused.push_back(path + ": " + VariableIn(name, value));
    } else if (std::find(std::begin(kOfSingleJobs), std::end(kOfSingleJobs), name) != std::end(kOfSingleJobs)) {
      found.refused.push_back(path + ": " + name + " counts only when a job is given it: -D " + name + "=" + value);
    } else if (*meaning) {
      found.settings.emplace_back((*meaning)->name, (*meaning)->value);
    }
  }
  return found;
}

std::vector<std::string> HadoopFilesIn(const std::string& folder) {
  std::vector<std::string> files;
  for (const char* name : {"core-site.xml", "hdfs-site.xml", "mapred-site.xml"}) {
    const std::filesystem::path path = std::filesystem::path(folder) / name;
    std::error_code unreadable;
    if (std::filesystem::exists(path, unreadable)) files.push_back(path);
  }
  return files;
}

}  // namespace tusk::cluster
