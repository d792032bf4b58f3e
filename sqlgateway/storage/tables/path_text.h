// Paths of data files as the log has them: URIs (RFC 2396), below the table's folder or absolute. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

namespace tusk::sql::tables {

// Whether neither EncodePath nor DecodePath can change the text.
bool IsPlainPath(std::string_view path);
// "p=a b/x" -> "p=a%20b/x". Any bytes: what comes out is ASCII.
std::string EncodePath(std::string_view path);
// A percent sign that begins no escape stays, as other readers have it.
std::string DecodePath(std::string_view text);
// Whether a decoded path has a scheme. The directory of a partition, such as "t=12:", is none.
bool HasScheme(std::string_view path);
// Returns where a file is that the log names. A URI must have passed the check of file_addresses.h, as those of a snapshot have.
std::string AbsolutePath(const std::string& folder, std::string_view path);

}  // namespace tusk::sql::tables
