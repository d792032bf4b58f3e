#include "sqlgateway/execution/warehouse/rows/copy_rows.h"

#include <memory>
#include <utility>

#include "sqlgateway/execution/engine/scans/copy_source.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"

namespace tusk::sql::warehouse {

Result<CopyFormat> CopyFormatFor(const Target& target, const std::vector<size_t>& columns, const CopyOptions& options) {
  const auto& fields = target.snapshot->metadata.fields;
  std::vector<std::string> copied, all;
  for (const size_t column : columns) copied.push_back(fields[column].name);
  for (const tables::Field& field : fields) all.push_back(field.name);
  return ParseCopyOptions(options, true, copied, all);
}

Result<Written> WriteCopyRows(Context& context, const Target& target, const std::vector<size_t>& columns, CopyFormat format,
                              std::function<std::string()> next, const LoadQuery& load) {
  auto source = std::make_shared<engine::CopySource>();
  source->table = target.relation.name;
  source->format = std::move(format);
  source->next = std::move(next);
  for (const size_t column : columns) source->types.push_back(ColumnType(target.snapshot->metadata.fields[column]));
  context.engine.UseCopySource(std::move(source));
  auto written = WriteRows(context, target, load.select, kLoadOptions);
  context.engine.UseCopySource(nullptr);
  return written;
}

}  // namespace tusk::sql::warehouse
