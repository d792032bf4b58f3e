// PostgreSQL's encodings with one byte per character, such as LATIN1 and WIN1251, for the option ENCODING of COPY.
//
// Errors: 22P05 for a character that the other encoding does not have.
// Thread: any.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql {

class ClientEncoding {
 public:
  // Returns null for UTF8 and SQL_ASCII, which need no conversion.
  // Errors: 22023 for an unknown name, and 0A000 for an encoding with several bytes per character.
  static Result<std::shared_ptr<const ClientEncoding>> Find(std::string_view name);

  // These convert in place. FromUtf8 takes whole, valid characters.
  Status ToUtf8(std::string* text) const;
  Status FromUtf8(std::string* text) const;

 private:
  std::string name_;
  // The UTF-8 of the bytes from 128 on. It is empty for a byte that stands for no character.
  std::array<std::string, 128> characters_;
  std::map<std::string, char, std::less<>> bytes_;
};

}  // namespace tusk::sql
