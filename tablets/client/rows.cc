#include "tablets/client/rows.h"

#include <algorithm>

#include "common/base/clock.h"
#include "tablets/model/timestamps.h"

namespace tusk::tablets {

const RowCell* Row::Find(std::string_view family, std::string_view qualifier) const {
  const auto is_in_column = [&](const RowCell& cell) { return cell.family == family && cell.qualifier == qualifier; };
  const auto found = std::ranges::find_if(cells, is_in_column);
  return found == cells.end() ? nullptr : &*found;
}

bt::Mutation SetCell(std::string family, std::string qualifier, std::string value) {
  bt::Mutation mutation = SetCell(std::move(family), std::move(qualifier), std::move(value), Clock::System().WallMillis() * 1000);
  mutation.set_timestamp_origin(bt::Mutation::CLIENT_AUTO_GENERATED);
  return mutation;
}

bt::Mutation SetCell(std::string family, std::string qualifier, std::string value, int64_t timestamp_us) {
  bt::Mutation mutation;
  bt::Mutation::SetCell& cell = *mutation.mutable_set_cell();
  cell.set_family_name(std::move(family));
  cell.set_column_qualifier(std::move(qualifier));
  cell.set_value(std::move(value));
  cell.set_timestamp_micros(timestamp_us);
  return mutation;
}

bt::Mutation AddToCell(std::string family, std::string qualifier, int64_t input, int64_t timestamp_us) {
  bt::Mutation mutation;
  bt::Mutation::AddToCell& cell = *mutation.mutable_add_to_cell();
  cell.set_family_name(std::move(family));
  cell.mutable_column_qualifier()->set_raw_value(std::move(qualifier));
  cell.mutable_timestamp()->set_raw_timestamp_micros(timestamp_us);
  cell.mutable_input()->set_int_value(input);
  return mutation;
}

bt::Mutation DeleteColumn(std::string family, std::string qualifier) {
  bt::Mutation mutation;
  mutation.mutable_delete_from_column()->set_family_name(std::move(family));
  mutation.mutable_delete_from_column()->set_column_qualifier(std::move(qualifier));
  return mutation;
}

bt::Mutation DeleteFamily(std::string family) {
  bt::Mutation mutation;
  mutation.mutable_delete_from_family()->set_family_name(std::move(family));
  return mutation;
}

bt::Mutation DeleteRow() {
  bt::Mutation mutation;
  mutation.mutable_delete_from_row();
  return mutation;
}

bool IsIdempotent(const Mutations& mutations) {
  return std::ranges::none_of(mutations, [](const bt::Mutation& mutation) {
    return mutation.has_add_to_cell() || mutation.has_merge_to_cell() || mutation.set_cell().timestamp_micros() == kServerTime;
  });
}

bt::RowFilter NewestVersions(int32_t count) {
  bt::RowFilter filter;
  filter.set_cells_per_column_limit_filter(count);
  return filter;
}

bt::RowFilter FamilyFilter(std::string family) {
  bt::RowFilter filter;
  filter.mutable_column_range_filter()->set_family_name(std::move(family));
  return filter;
}

bt::RowFilter ColumnFilter(std::string family, const std::string& qualifier) {
  bt::RowFilter filter = FamilyFilter(std::move(family));
  filter.mutable_column_range_filter()->set_start_qualifier_closed(qualifier);
  filter.mutable_column_range_filter()->set_end_qualifier_open(qualifier + '\0');
  return filter;
}

bt::RowFilter ValueFilter(const std::string& value) {
  bt::RowFilter filter;
  filter.mutable_value_range_filter()->set_start_value_closed(value);
  filter.mutable_value_range_filter()->set_end_value_open(value + '\0');
  return filter;
}

bt::RowFilter Chain(std::vector<bt::RowFilter> filters) {
  bt::RowFilter chain;
  chain.mutable_chain()->mutable_filters()->Add(std::make_move_iterator(filters.begin()), std::make_move_iterator(filters.end()));
  return chain;
}

bt::RowFilter Interleave(std::vector<bt::RowFilter> filters) {
  bt::RowFilter all;
  all.mutable_interleave()->mutable_filters()->Add(std::make_move_iterator(filters.begin()),
                                                   std::make_move_iterator(filters.end()));
  return all;
}

}  // namespace tusk::tablets
