// What a request must pass before its login and its route: who sends it, by which name, and on behalf of which page.
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <boost/asio/post.hpp>

#include "common/http/session.h"
#include "common/http/url.h"
#include "common/net/admission.h"

namespace tusk::http {
namespace {

// The route must be that very page. To a handler of all paths, /metrics may be the name of a bucket.
bool AsksForOpenPage(const Shared& shared, const Request& request) {
  const auto is_that_page = [&](const RouteEntry& route) { return route.method == "GET" && route.prefix == request.path; };
  return (request.method == "GET" || request.method == "HEAD") && IsOpenToAll(request.path) &&
         std::ranges::any_of(shared.routes, is_that_page);
}

// Returns the request with only the headers that tell of a browser.
Request SignsOfBrowser(const Shared& shared, const Request& request) {
  Request signs;
  for (const char* name : {"host", "origin", "referer", "sec-fetch-site", "sec-fetch-mode", "accept-language"}) {
    if (const auto header = request.headers.find(name); header != request.headers.end()) signs.headers.insert(*header);
  }
  // Hadoop's client of S3 puts its audit record into Referer.
  if (shared.options.has_signed_requests) signs.headers.erase("referer");
  return signs;
}

bool CertificateHasName(const SSL* connection, std::string_view name) {
  X509* const certificate = connection == nullptr ? nullptr : SSL_get_certificate(connection);
  return certificate != nullptr && X509_check_host(certificate, name.data(), name.size(), 0, nullptr) == 1;
}

}  // namespace

void Session::CheckSender() {
  if (!admitted_.ok()) {
    if (!AsksForOpenPage(shared_, *request_) || head_parser_->chunked() || head_parser_->content_length().value_or(0) > 0) {
      net::LogRefusal(stream_.socket().native_handle(), admitted_);
      return RefuseSender(admitted_);
    }
    // An undecided peer is to be looked at again.
    keep_alive_ = false;
  }
  // A secured server gives nothing in plain that is not open to all. A signature covers the host, and a page cannot forge it.
  if (shared_.tls != nullptr && (stream_.tls() == nullptr ? !IsOpenToAll(request_->path) : shared_.options.has_signed_requests))
    return LogIn();
  const Request signs = SignsOfBrowser(shared_, *request_);
  if (!shared_.names.Reached(signs) && !CertificateHasName(stream_.tls(), HostNameOf(signs))) {
    if (!shared_.has_machine_names) return LookUpMachineNames();
    return RefuseSender({Code::kPermissionDenied, std::string(HostNameOf(signs)) +
                                                      " is no known name of this server; use its address, or add the name to " +
                                                      shared_.names_setting});
  }
  if (request_->method != "GET" && request_->method != "HEAD" && FromOtherSite(signs))
    return RefuseSender({Code::kPermissionDenied, "a page of another site may not send this request"});
  LogIn();
}

void Session::LookUpMachineNames() {
  if (shared_.stopping) return Close();
  stream_.expires_never();
  boost::asio::post(*shared_.handlers, [self = shared_from_this()] {
    boost::asio::post(self->executor(), [self, names = NamesOfThisMachine()] {
      if (!std::exchange(self->shared_.has_machine_names, true)) self->shared_.names.Add(names);
      self->CheckSender();
    });
  });
}

void Session::RefuseSender(const Status& why) {
  if (why.code() == Code::kUnavailable) return Refuse(Response::Error(503, why.message()));
  if (shared_.format_refusal && PrefixCovers(shared_.refusal_prefix, request_->path))
    return Refuse(shared_.format_refusal(*request_, why));
  Refuse(Response::Error(403, why.message()));
}

}  // namespace tusk::http
