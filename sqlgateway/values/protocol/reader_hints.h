// Hints of the file readers' errors that `tusk load` recognizes, in order to name its own flags.
#pragma once

namespace tusk::sql {

inline constexpr char kUnknownLayoutHint[] = "State the options header, skip and quote, or declare the columns.";
inline constexpr char kInferredTypeHint[] = "Declare the columns and their types in an external table.";

}  // namespace tusk::sql
