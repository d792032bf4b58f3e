// Schema resolution: rewrites a datum of the writer's schema as one of the reader's schema.
//
// It follows the specification, with these additions:
// - The names of records, enums and fixed types matter only where they tell the branches of a union apart.
// - Times are converted between resolutions, rounding down. Other logical types that differ are an error, not a reinterpretation.
// - An enum, a fixed, a decimal or a UUID can be read as a string, and a fixed as bytes.
//
// Errors: kInvalidArgument, which names the field. A branch of the writer's union that does not fit is an error only when a datum
//         has it.
// Thread: a Resolver is immutable.
#pragma once

#include <memory>
#include <string>

#include "common/avro/datum.h"

namespace tusk::avro {

// Whether the reader may give a logical type to a value that was written without one, such as timestamp-millis to a long.
enum class AddedLogicalTypes : uint8_t { kAllow, kRefuse };

class Resolver {
 public:
  static Result<Resolver> Make(const Schema& writer, const Schema& reader, AddedLogicalTypes added = AddedLogicalTypes::kAllow);

  // Consumes one datum and appends it to `out`. An error is left in the decoder.
  void Resolve(Decoder& in, std::string* out) const;

  struct Step;

 private:
  explicit Resolver(std::shared_ptr<const Step> root) : root_(std::move(root)) {}

  std::shared_ptr<const Step> root_;
};

// Returns the reader's field that reads the writer's field, by its name or else by an alias, or null.
const Field* FindReaderField(const Node& reader, const Node& writer, const Field& written);
// Whether the reader's named type has the writer's name, or has it as an alias. Namespaces do not count.
bool NamesMatch(const Node& writer, const Node& reader);

}  // namespace tusk::avro
