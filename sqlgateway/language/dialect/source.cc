#include "sqlgateway/language/dialect/source.h"

#include "sqlgateway/language/dialect/file_names.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {

size_t Source::PositionOf(int location) const { return location < 0 ? 0 : offset + dialect::PositionOf(text, location); }

std::string_view Source::FileOf(std::string_view placeholder) const { return FileOfPlaceholder(files, placeholder); }

}  // namespace tusk::sql::dialect
