#include "cluster/console/web/routes.h"

#include "common/http/origin.h"

namespace tusk::console {
namespace {

http::Response RefuseRequest(const Status& why) {
  return http::Response::Error(why.code() == Code::kPermissionDenied ? 403 : 400, why.message());
}

// Browsers say what a request is for only over HTTPS and to localhost.
bool MayBeNavigation(const http::Request& request) {
  const auto destination = request.headers.find("sec-fetch-dest");
  return destination == request.headers.end() || destination->second == "document";
}

}  // namespace

void Routes::ShareAmongUsers() {
  server_.ShareAmongUsers([this](const http::Request& request) {
    const Result<Caller> caller = rules_.secret ? Caller() : IdentifyCaller(request, rules_, 0);
    return caller.ok() ? caller->user : std::string();
  });
}

void Routes::Route(std::string method, std::string path_prefix, Handler handler) {
  server_.Route(std::move(method), std::move(path_prefix), [this, handler = std::move(handler)](const http::Request& request) {
    const auto caller = Admit(request, false);
    http::Response response = caller.ok() ? handler(request, *caller) : RefuseRequest(caller.status());
    response.headers.emplace("Cache-Control", "no-store");
    return response;
  });
}

void Routes::Stream(std::string method, std::string path_prefix, StreamHandler handler) {
  AddStream(std::move(method), std::move(path_prefix), false, std::move(handler));
}

void Routes::Page(std::string path_prefix, StreamHandler handler) {
  AddStream("GET", std::move(path_prefix), true, std::move(handler));
}

void Routes::AddStream(std::string method, std::string path_prefix, bool is_page, StreamHandler handler) {
  server_.Stream(std::move(method), std::move(path_prefix),
                 [this, is_page, handler = std::move(handler)](http::Exchange& exchange) {
                   const auto caller = Admit(exchange.request(), is_page);
                   if (!caller.ok()) return static_cast<void>(exchange.Answer(RefuseRequest(caller.status())));
                   handler(exchange, *caller);
                 });
}

Result<Caller> Routes::Admit(const http::Request& request, bool is_page) {
  // The server has refused all but GET and HEAD. Here a GET can run a statement or take long.
  if (http::FromOtherSite(request) && !(is_page && MayBeNavigation(request)))
    return Status(Code::kPermissionDenied, "a page of another site may not send this request; open the console itself");
  return IdentifyCaller(request, rules_, net::SecondsNow());
}

}  // namespace tusk::console
