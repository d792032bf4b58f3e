// The bytes of a Thrift connection: as they are, or after a login in the frames of Thrift's SASL transport.
//
// Source: doc/specs/thrift-sasl-spec.txt of Apache Thrift.
// Errors: kPermissionDenied for a login, kInvalidArgument for bad bytes. After an error the connection is of no more use.
// Thread: one at a time.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/login/sasl_server.h"
#include "common/thrift/codec.h"

namespace tusk::thrift {

// The first byte of a client that is going to log in.
inline constexpr char kSaslStart = 1;

class Transport {
 public:
  using WriteAll = std::function<Status(std::span<const std::byte>)>;
  Transport(ThriftReader::ReadSome read_some, WriteAll write) : read_some_(std::move(read_some)), write_(std::move(write)) {}

  struct ServerMechanism {
    std::shared_ptr<login::SaslServer> server{};
    // It is set if the server speaks first.
    std::string first_challenge{};
    // Decides about a client that has proved its name.
    std::function<Status()> admit{};
  };
  using FindMechanism = std::function<Result<ServerMechanism>(const std::string& name)>;
  // A client that is refused is told why.
  Status AcceptLogin(const FindMechanism& find);
  Status LogIn(std::string_view mechanism, std::shared_ptr<login::SaslMechanism> client);

  Result<size_t> ReadSome(std::span<std::byte> out);
  bool has_more() const { return read_ < frame_.size(); }
  Status Write(std::string_view message);

 private:
  struct Negotiation {
    char status = 0;
    std::string payload{};
  };
  Status Negotiate(const FindMechanism& find);
  Result<std::string> ReadBytes(size_t size);
  Result<std::string> ReadFrame(size_t limit);
  Result<Negotiation> ReadNegotiation();
  Status WriteFrame(std::string head, std::string_view payload);

  const ThriftReader::ReadSome read_some_;
  const WriteAll write_;
  std::shared_ptr<login::SaslMechanism> layer_;
  std::string frame_;
  size_t read_ = 0;
};

}  // namespace tusk::thrift
