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
// "hdfs://host/a/b" and "file:/a/b" are /a/b here.
std::string_view WithoutHost(std::string_view path);
// Of a file that the log names: below the folder, or absolute.
std::string AbsolutePath(const std::string& folder, std::string_view path);

}  // namespace tusk::sql::tables
