#include "sqlgateway/warehouse/csv_source.h"

#include "sqlgateway/engine/engine.h"
#include "sqlgateway/warehouse/field_properties.h"

namespace tusk::sql::warehouse {

namespace {

std::string CharacterOption(const char* name, char value) {
  return std::string(", ") + name + " = " + engine::QuoteText(std::string_view(&value, 1));
}

}  // namespace

std::string CsvSource(const std::string& url, const CsvOptions& options, const tables::Metadata& table,
                      const std::vector<size_t>& columns) {
  std::string types;
  for (size_t i = 0; i < columns.size(); ++i) {
    const tables::Field& field = table.fields[columns[i]];
    const std::string shown = FieldProperty(field, field_property::kType);
    std::string type = shown.empty() ? engine::EngineType(field.type) : shown;
    if (type.ends_with("]") || type.find('(') != type.npos) type = type.starts_with("DECIMAL") ? type : "VARCHAR";
    types += (i == 0 ? "'c" : ", 'c") + std::to_string(i) + "': " + engine::QuoteText(type);
  }
  return "read_csv(" + engine::QuoteText(url) + ", auto_detect = false, columns = {" + types +
         "}, header = " + (options.header ? "true" : "false") + CharacterOption("delim", options.delimiter) +
         CharacterOption("quote", options.quote) + CharacterOption("escape", options.escape) +
         ", nullstr = " + engine::QuoteText(options.null) +
         ", allow_quoted_nulls = false, max_line_size = 16000000, buffer_size = 16000000)";
}

}  // namespace tusk::sql::warehouse
