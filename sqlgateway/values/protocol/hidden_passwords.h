// Keeps the passwords of other databases out of the places that show or store statements.
//
// The text need not be valid SQL, and may be cut off, because a mistyped statement has the password too. So these functions look
// only for the words that begin such a statement or a password, wherever they stand.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

namespace tusk::sql {

// Whether the text has CREATE or ALTER of a subscription, a server or a user mapping, and values after that; or a password.
bool MayHavePassword(std::string_view text);
// Returns the text with <hidden> in place of those values, and of all that follows them.
std::string HidePasswords(std::string_view text);

}  // namespace tusk::sql
