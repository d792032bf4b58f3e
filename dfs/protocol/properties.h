// Properties that a person or a program gives, by names of Tusk's settings or of Hadoop's: in as settings, and out as values.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "common/config/config.h"

namespace tusk::dfs {

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

// The settings of `schema` that the properties stand for: its own names for themselves, others as hadoop_settings.h has them; what
// cannot change a result is left out. A name that looks like a setting of ours stays, so that Config::Load says what was meant.
// The name of a file system stays as it is, for nameservice.h to resolve.
Result<NamedTexts> SettingsOfProperties(const NamedTexts& properties, const config::Config::Schema& schema);

// The value under either name, as Hadoop writes it: sizes in bytes, "hdfs://h:8020" for fs.defaultFS, times in the unit of the
// property and else in milliseconds; nothing: not known.
std::optional<std::string> PropertyValue(const config::Config& config, std::string_view name);

}  // namespace tusk::dfs
