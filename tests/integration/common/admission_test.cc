// What the kernel says about the other end of a connection, and what a server does with it.
#include "common/net/admission.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <thread>

#include "common/net/data_server.h"
#include "common/net/local_accounts.h"
#include "common/net/local_socket.h"
#include "common/net/peer_account.h"
#include "common/net/socket_address.h"

namespace tusk::net {
namespace {

constexpr uint32_t kStrangersUid = 54321;
constexpr std::chrono::seconds kAdmissionPatience{10};

// The system call, unlike the C library's function, changes only the calling thread.
Socket OpenAs(uint32_t uid, const std::function<Socket()>& open) {
  Socket socket;
  std::thread([&] {
    if (::syscall(SYS_setresuid, -1, uid, -1) == 0) socket = open();
  }).join();
  return socket;
}

Socket ConnectAs(uint32_t uid, uint16_t port) {
  return OpenAs(uid, [port] { return Socket::Connect({"127.0.0.1", port}, kAdmissionPatience).value(); });
}

std::string ReadAllFrom(Socket& socket) {
  EXPECT_TRUE(socket.SetTimeout(kAdmissionPatience).ok());
  std::string text;
  std::array<char, 4096> buffer;
  for (;;) {
    const auto got = socket.ReadSome(std::as_writable_bytes(std::span(buffer)));
    if (!got.ok() || *got == 0) return text;
    text.append(buffer.data(), *got);
  }
}

std::string SayAndListen(Socket socket) {
  EXPECT_TRUE(socket.WriteFully(std::as_bytes(std::span("?", 1))).ok());
  return ReadAllFrom(socket);
}

class PeerAccount : public testing::Test {
 protected:
  ~PeerAccount() override { UseAdmissionPolicy({}); }

  static Descriptor AcceptFrom(int listening_fd) {
    pollfd entry{listening_fd, POLLIN, 0};
    EXPECT_EQ(::poll(&entry, 1, 10'000), 1);
    return Descriptor(::accept4(listening_fd, nullptr, nullptr, SOCK_CLOEXEC));
  }
  Result<uint32_t> UidOfNextPeer() const { return FindPeerUid(AcceptFrom(port_.fd).fd()); }

  const ListeningSocket port_ = OpenListeningSocket({"127.0.0.1", 0}, 16).value();
  const Descriptor listening_{port_.fd};
};

class OtherAccount : public PeerAccount {
 protected:
  void SetUp() override {
    if (!ConnectAs(kStrangersUid, port_.port).valid()) GTEST_SKIP() << "only root can be another account";
    AcceptFrom(port_.fd);
  }
};

TEST_F(PeerAccount, IsKnownAlsoAfterThePeerHasEndedItsOutput) {
  const Socket client = ConnectAs(::geteuid(), port_.port);
  ::shutdown(client.fd(), SHUT_WR);
  EXPECT_EQ(UidOfNextPeer().value(), ::geteuid());
}

TEST_F(PeerAccount, IsNotRootsWhenThePeerHasSentAndClosed) {
  EXPECT_TRUE(ConnectAs(::geteuid(), port_.port).WriteFully(std::as_bytes(std::span("request"))).ok());
  EXPECT_EQ(UidOfNextPeer().status().code(), Code::kNotFound);
}

TEST_F(PeerAccount, IsNotThatOfAListenerAtTheFormerPortOfThePeer) {
  const int on = 1;
  const sockaddr_in server = Resolve({"127.0.0.1", port_.port}).value();
  Socket client(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  // A port that connect chooses may be shared with other connections, which would keep the listener from it.
  const std::string host = "127.255.254.1";
  const sockaddr_in any_port = Resolve({host, 0}).value();
  ASSERT_EQ(::bind(client.fd(), reinterpret_cast<const sockaddr*>(&any_port), sizeof(any_port)), 0);
  ASSERT_EQ(::connect(client.fd(), reinterpret_cast<const sockaddr*>(&server), sizeof(server)), 0);
  const Descriptor accepted = AcceptFrom(port_.fd);
  sockaddr_in own{};
  socklen_t length = sizeof(own);
  ASSERT_EQ(::getsockname(client.fd(), reinterpret_cast<sockaddr*>(&own), &length), 0);
  // In repair mode a socket vanishes without a packet, so that its peer is left as with a client on another machine.
  constexpr int kTcpRepair = 19;
  if (::setsockopt(client.fd(), IPPROTO_TCP, kTcpRepair, &on, sizeof(on)) != 0) GTEST_SKIP() << "it needs CAP_NET_ADMIN";
  client = Socket();
  const Descriptor namesake(OpenListeningSocket({host, ntohs(own.sin_port)}, 1).value().fd);
  EXPECT_EQ(FindPeerUid(accepted.fd()).status().code(), Code::kNotFound);
}

TEST_F(PeerAccount, HasANameAndItsPrimaryGroup) {
  Result<LocalAccount> root = FindLocalAccount(0);
  const auto deadline = std::chrono::steady_clock::now() + kAdmissionPatience;
  while (!root.ok() && std::chrono::steady_clock::now() < deadline) root = FindLocalAccount(0);
  EXPECT_EQ(root->name, "root");
  EXPECT_EQ(std::ranges::count(root->groups, "root"), 1);
}

TEST_F(OtherAccount, IsFoundOverTcp) {
  const Socket client = ConnectAs(kStrangersUid, port_.port);
  EXPECT_EQ(UidOfNextPeer().value(), kStrangersUid);
}

TEST_F(OtherAccount, IsFoundBehindAMappedAddressAsJavaUsesIt) {
  const Socket client = OpenAs(kStrangersUid, [] { return Socket(::socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0)); });
  if (!client.valid()) GTEST_SKIP() << "the kernel has no IPv6";
  sockaddr_in6 server{};
  server.sin6_family = AF_INET6;
  server.sin6_port = htons(port_.port);
  ASSERT_EQ(::inet_pton(AF_INET6, "::ffff:127.0.0.1", &server.sin6_addr), 1);
  ASSERT_EQ(::connect(client.fd(), reinterpret_cast<const sockaddr*>(&server), sizeof(server)), 0);
  EXPECT_EQ(UidOfNextPeer().value(), kStrangersUid);
}

TEST_F(OtherAccount, IsFoundOverAUnixSocket) {
  const std::string name = "@tusk-admission-test-" + std::to_string(port_.port);
  const Descriptor listening = ListenLocal(name, 0, 1).value();
  const Socket client = OpenAs(kStrangersUid, [&] { return ConnectLocal(name, kAdmissionPatience).value(); });
  EXPECT_EQ(FindPeerUid(AcceptFrom(listening.fd()).fd()).value(), kStrangersUid);
}

TEST_F(OtherAccount, HearsWhyItIsRefusedAndHoldsNoPlaceUntilItIsTrusted) {
  DataServer server({.name = "guarded", .max_connections = 1, .socket = {}}, [](Socket& socket) {
    std::array<std::byte, 1> question;
    if (socket.ReadFully(question).ok()) socket.WriteFully(std::as_bytes(std::span("served", 6))).ok();
  });
  const auto refuse = [](std::string_view, const Status& why) { return Refusal{why.message(), true}; };
  ASSERT_TRUE(server.Start({"127.0.0.1", 0}, {.refuse = refuse}).ok());
  std::vector<Socket> silent;
  for (int i = 0; i < 100; ++i) silent.push_back(ConnectAs(kStrangersUid, server.port()));
  EXPECT_EQ(SayAndListen(ConnectAs(0, server.port())), "served");
  EXPECT_NE(SayAndListen(ConnectAs(kStrangersUid, server.port())).find(kTrustedAccountsName), std::string::npos);
  EXPECT_EQ(ReadAllFrom(silent.front()), "");

  UseAdmissionPolicy(AdmissionPolicy::Parse(std::to_string(kStrangersUid), "").value());
  EXPECT_EQ(SayAndListen(ConnectAs(kStrangersUid, server.port())), "served");
}

}  // namespace
}  // namespace tusk::net
