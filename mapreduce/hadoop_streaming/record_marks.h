// Records that stand between two texts, as Hadoop's StreamXmlRecordReader finds them. Thread: pure function.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::mr {

struct RecordMarks {
  std::string begin, end;
};
// Of "StreamXmlRecordReader,begin=<page>,end=</page>". kInvalidArgument: another reader, or a mark is missing.
Result<RecordMarks> ParseRecordMarks(std::string_view reader);

}  // namespace tusk::mr
