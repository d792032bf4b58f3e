#include "mapreduce/hadoop_streaming/record_marks.h"

#include <algorithm>

namespace tusk::mr {

Result<RecordMarks> ParseRecordMarks(std::string_view reader) {
  RecordMarks marks;
  size_t end = std::min(reader.find(','), reader.size());
  const std::string_view name = reader.substr(0, end);
  while (end < reader.size()) {
    const size_t begin = end + 1;
    end = std::min(reader.find(',', begin), reader.size());
    const std::string_view part = reader.substr(begin, end - begin);
    if (part.starts_with("begin=")) marks.begin = part.substr(6);
    if (part.starts_with("end=")) marks.end = part.substr(4);
  }
  const std::string_view java_class = name.substr(name.rfind('.') + 1);
  const bool known = java_class == "StreamXmlRecordReader" || java_class == "StreamXmlRecord";
  if (known && !marks.begin.empty() && !marks.end.empty()) return marks;
  return InvalidArgument("-inputreader " + std::string(reader) +
                         " is not known here; there is StreamXmlRecordReader,begin=TEXT,end=TEXT");
}

}  // namespace tusk::mr
