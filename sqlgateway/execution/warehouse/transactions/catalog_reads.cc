#include "sqlgateway/execution/warehouse/transactions/catalog_reads.h"

namespace tusk::sql::warehouse {
namespace {

void WriteObjectName(const dialect::Name& name, ByteWriter* out) {
  out->Text(name.schema);
  out->Text(name.name);
}

dialect::Name ReadObjectName(ByteReader* in) {
  dialect::Name name;
  name.schema = in->Text();
  name.name = in->Text();
  return name;
}

}  // namespace

void CatalogReads::Write(ByteWriter* out) const {
  out->Number(bindings.size());
  for (const auto& [name, binding] : bindings) {
    WriteObjectName(name, out);
    out->Number(binding.inode.value());
    out->Number(binding.is_directory ? 1 : 0);
    out->Number(binding.shape);
    out->Number(binding.is_hearsay ? 1 : 0);
  }
  out->Number(dependents.size());
  for (const auto& [object, oids] : dependents) {
    out->Number(static_cast<uint64_t>(object.kind));
    WriteObjectName(object.name, out);
    out->Number(oids.size());
    for (const uint32_t oid : oids) out->Number(oid);
  }
  out->Number(references_version ? 1 : 0);
  if (references_version) out->Text(*references_version);
  out->Number(schema_contents.size());
  for (const auto& [schema, hash] : schema_contents) {
    out->Text(schema);
    out->Number(hash);
  }
}

CatalogReads CatalogReads::Read(ByteReader* in) {
  CatalogReads reads;
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    NameBinding& binding = reads.bindings[ReadObjectName(in)];
    binding.inode = dfs::InodeId(in->Number());
    binding.is_directory = in->Number() == 1;
    binding.shape = in->Number();
    binding.is_hearsay = in->Number() == 1;
  }
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    const auto kind = static_cast<ObjectId::Kind>(in->Number());
    std::set<uint32_t>& oids = reads.dependents[{kind, ReadObjectName(in)}];
    for (uint64_t count = in->Number(); count > 0 && in->ok(); --count) oids.insert(static_cast<uint32_t>(in->Number()));
  }
  if (in->Number() == 1) reads.references_version = std::string(in->Text());
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    uint64_t& hash = reads.schema_contents[std::string(in->Text())];
    hash = in->Number();
  }
  return reads;
}

}  // namespace tusk::sql::warehouse
