// Writes numbers as Java's Double.toString and Float.toString do: 1.0, 1.0E7, 1.5E-4, NaN and Infinity.
//
// The digits are the fewest that identify the number, as Java specifies. For some numbers, such as 2.0E23, Java 17 writes more
// digits of the same value.
//
// Thread: pure functions.
#pragma once

#include <string>

namespace tusk::java {

// `Float` is float or double.
template <class Float>
std::string FloatText(Float value);

}  // namespace tusk::java
