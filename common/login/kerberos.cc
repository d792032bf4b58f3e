#include "common/login/kerberos.h"

#include <gssapi/gssapi.h>
#include <gssapi/gssapi_ext.h>

#include <memory>

#include "common/login/login.h"
#include "common/login/shared_library.h"

namespace tusk::login {
namespace {

// Object identifiers of RFC 1964, RFC 2743 and RFC 4178. Windows also has a truncated one for Kerberos.
constexpr std::string_view kKerberosOid = "\x2a\x86\x48\x86\xf7\x12\x01\x02\x02";
constexpr std::string_view kWindowsKerberosOid = "\x2a\x86\x48\x82\xf7\x12\x01\x02\x02";
constexpr std::string_view kPrincipalNameOid = "\x2a\x86\x48\x86\xf7\x12\x01\x02\x02\x01";
constexpr std::string_view kServiceNameOid = "\x2a\x86\x48\x86\xf7\x12\x01\x02\x01\x04";
constexpr std::string_view kSpnegoOid = "\x2b\x06\x01\x05\x05\x02";

struct Gssapi {
  SharedLibrary library{"libgssapi_krb5.so.2"};
  decltype(&gss_accept_sec_context) accept = library.Find<decltype(gss_accept_sec_context)>("gss_accept_sec_context");
  decltype(&gss_acquire_cred_from) acquire = library.Find<decltype(gss_acquire_cred_from)>("gss_acquire_cred_from");
  decltype(&gss_delete_sec_context) delete_context = library.Find<decltype(gss_delete_sec_context)>("gss_delete_sec_context");
  decltype(&gss_display_name) display_name = library.Find<decltype(gss_display_name)>("gss_display_name");
  decltype(&gss_display_status) display_status = library.Find<decltype(gss_display_status)>("gss_display_status");
  decltype(&gss_import_name) import_name = library.Find<decltype(gss_import_name)>("gss_import_name");
  decltype(&gss_init_sec_context) initiate = library.Find<decltype(gss_init_sec_context)>("gss_init_sec_context");
  decltype(&gss_release_buffer) release_buffer = library.Find<decltype(gss_release_buffer)>("gss_release_buffer");
  decltype(&gss_release_cred) release_keys = library.Find<decltype(gss_release_cred)>("gss_release_cred");
  decltype(&gss_release_name) release_name = library.Find<decltype(gss_release_name)>("gss_release_name");
  decltype(&gss_unwrap) unwrap = library.Find<decltype(gss_unwrap)>("gss_unwrap");
  decltype(&gss_wrap) wrap = library.Find<decltype(gss_wrap)>("gss_wrap");
};

const Gssapi& Gss() {
  static const Gssapi api;
  return api;
}

Status CheckGssapi() {
  if (Gss().library.has_all()) return OkStatus();
  return {Code::kUnimplemented, "Kerberos needs the library libgssapi_krb5.so.2; install the package libgssapi-krb5-2"};
}

struct ReleaseGss {
  void operator()(gss_name_t name) { Gss().release_name(&minor, &name); }
  void operator()(gss_cred_id_t keys) { Gss().release_keys(&minor, &keys); }
  void operator()(gss_ctx_id_t context) { Gss().delete_context(&minor, &context, GSS_C_NO_BUFFER); }
  OM_uint32 minor = 0;
};
using GssName = std::unique_ptr<gss_name_struct, ReleaseGss>;
using GssKeys = std::unique_ptr<gss_cred_id_struct, ReleaseGss>;

gss_buffer_desc BufferOf(std::string_view bytes) { return {bytes.size(), const_cast<char*>(bytes.data())}; }
gss_OID_desc OidOf(std::string_view bytes) { return {static_cast<OM_uint32>(bytes.size()), const_cast<char*>(bytes.data())}; }

std::string TakeBuffer(gss_buffer_desc& buffer) {
  std::string bytes(std::string_view(static_cast<const char*>(buffer.value), buffer.length));
  OM_uint32 minor = 0;
  Gss().release_buffer(&minor, &buffer);
  return bytes;
}

Status GssFailure(const std::string& what, OM_uint32 major, OM_uint32 minor) {
  OM_uint32 ignored = 0, position = 0;
  gss_buffer_desc reason{};
  const bool has_detail = minor != 0 && (GSS_ROUTINE_ERROR(major) == GSS_S_FAILURE || GSS_ROUTINE_ERROR(major) == GSS_S_NO_CRED);
  Gss().display_status(&ignored, has_detail ? minor : major, has_detail ? GSS_C_MECH_CODE : GSS_C_GSS_CODE, GSS_C_NO_OID,
                       &position, &reason);
  return Denied(what + ": " + TakeBuffer(reason));
}

Result<GssName> ImportName(const std::string& text, std::string_view kind) {
  OM_uint32 minor = 0;
  gss_buffer_desc buffer = BufferOf(text);
  gss_OID_desc oid = OidOf(kind);
  gss_name_t name = GSS_C_NO_NAME;
  const OM_uint32 major = Gss().import_name(&minor, &buffer, &oid, &name);
  if (major != GSS_S_COMPLETE) return GssFailure(text + " is no name of Kerberos", major, minor);
  return GssName(name);
}

Result<GssKeys> ReadKeytab(const std::string& keytab, gss_name_t name, bool with_spnego) {
  const std::string file = "FILE:" + keytab;
  gss_key_value_element_desc element{"keytab", file.c_str()};
  const gss_key_value_set_desc store{1, &element};
  gss_OID_desc oids[] = {OidOf(kKerberosOid), OidOf(kSpnegoOid)};
  gss_OID_set_desc mechanisms{with_spnego ? 2u : 1u, oids};
  OM_uint32 minor = 0;
  gss_cred_id_t keys = GSS_C_NO_CREDENTIAL;
  const OM_uint32 major =
      Gss().acquire(&minor, name, GSS_C_INDEFINITE, &mechanisms, GSS_C_ACCEPT, &store, &keys, nullptr, nullptr);
  if (major != GSS_S_COMPLETE) return GssFailure("cannot use login.kerberos_keytab", major, minor);
  return GssKeys(keys);
}

bool IsKerberos(gss_OID mechanism) {
  if (mechanism == GSS_C_NO_OID) return false;
  const std::string_view oid(static_cast<const char*>(mechanism->elements), mechanism->length);
  return oid == kKerberosOid || oid == kWindowsKerberosOid;
}

}  // namespace

KerberosContext::~KerberosContext() {
  if (context_ != GSS_C_NO_CONTEXT) ReleaseGss()(context_);
}

Result<std::string> KerberosAcceptor::Accept(std::string_view token) {
  TUSK_TRY(CheckGssapi());
  TUSK_ASSIGN(const GssKeys keys, ReadKeytab(keytab_, GSS_C_NO_NAME, true));
  OM_uint32 minor = 0, flags = 0;
  gss_buffer_desc input = BufferOf(token), output{};
  gss_name_t name = GSS_C_NO_NAME;
  gss_OID mechanism = GSS_C_NO_OID;
  OM_uint32 major = Gss().accept(&minor, context(), keys.get(), &input, GSS_C_NO_CHANNEL_BINDINGS, &name, &mechanism, &output,
                                 &flags, nullptr, nullptr);
  const GssName client(name);
  std::string reply = TakeBuffer(output);
  if (major == GSS_S_CONTINUE_NEEDED) return reply;
  if (major != GSS_S_COMPLETE) return GssFailure("the Kerberos ticket is not accepted", major, minor);
  if (!IsKerberos(mechanism) || (flags & GSS_C_ANON_FLAG) != 0)
    return Denied("the client has no Kerberos ticket of a user; run kinit");
  major = Gss().display_name(&minor, client.get(), &output, nullptr);
  if (major != GSS_S_COMPLETE) return GssFailure("cannot read the ticket's principal", major, minor);
  principal_ = TakeBuffer(output);
  return reply;
}

Result<std::string> KerberosInitiator::Initiate(std::string_view token) {
  TUSK_TRY(CheckGssapi());
  TUSK_ASSIGN(const GssName service, ImportName(principal_, kPrincipalNameOid));
  constexpr OM_uint32 kFlags = GSS_C_MUTUAL_FLAG | GSS_C_SEQUENCE_FLAG | GSS_C_INTEG_FLAG | GSS_C_CONF_FLAG;
  OM_uint32 minor = 0;
  gss_OID_desc kerberos = OidOf(kKerberosOid);
  gss_buffer_desc input = BufferOf(token), output{};
  const OM_uint32 major = Gss().initiate(&minor, GSS_C_NO_CREDENTIAL, context(), service.get(), &kerberos, kFlags, 0,
                                         GSS_C_NO_CHANNEL_BINDINGS, &input, nullptr, &output, nullptr, nullptr);
  std::string reply = TakeBuffer(output);
  if (GSS_ERROR(major) != 0) return GssFailure("cannot get a ticket for " + principal_ + " (run kinit first)", major, minor);
  is_established_ = major == GSS_S_COMPLETE;
  return reply;
}

Result<std::string> KerberosContext::Wrap(std::string_view message, bool encrypted) {
  OM_uint32 minor = 0;
  gss_buffer_desc input = BufferOf(message), output{};
  const OM_uint32 major = Gss().wrap(&minor, context_, encrypted ? 1 : 0, GSS_C_QOP_DEFAULT, &input, nullptr, &output);
  if (major != GSS_S_COMPLETE) return GssFailure("cannot protect a message", major, minor);
  return TakeBuffer(output);
}

Result<std::string> KerberosContext::Unwrap(std::string_view wrapped, bool encrypted) {
  OM_uint32 minor = 0;
  gss_buffer_desc input = BufferOf(wrapped), output{};
  int was_encrypted = 0;
  const OM_uint32 major = Gss().unwrap(&minor, context_, &input, &output, &was_encrypted, nullptr);
  std::string message = TakeBuffer(output);
  if (major != GSS_S_COMPLETE) return GssFailure("a message fails its integrity check", major, minor);
  if (encrypted && was_encrypted == 0) return Denied("a message is not encrypted, although the client has agreed to that");
  return message;
}

Status CheckKeytab(const std::string& keytab, const std::string& principal) {
  TUSK_TRY(CheckGssapi());
  TUSK_ASSIGN(const GssName name, ImportName(principal, kPrincipalNameOid));
  return ReadKeytab(keytab, name.get(), false).status();
}

Result<std::string> NegotiateToken(const std::string& host) {
  TUSK_TRY(CheckGssapi());
  TUSK_ASSIGN(const GssName service, ImportName("HTTP@" + host, kServiceNameOid));
  OM_uint32 minor = 0;
  gss_OID_desc spnego = OidOf(kSpnegoOid);
  gss_ctx_id_t context = GSS_C_NO_CONTEXT;
  gss_buffer_desc output{};
  const OM_uint32 major = Gss().initiate(&minor, GSS_C_NO_CREDENTIAL, &context, service.get(), &spnego, 0, 0,
                                         GSS_C_NO_CHANNEL_BINDINGS, GSS_C_NO_BUFFER, nullptr, &output, nullptr, nullptr);
  const std::unique_ptr<gss_ctx_id_struct, ReleaseGss> owner(context);
  std::string token = TakeBuffer(output);
  if (GSS_ERROR(major) != 0) return GssFailure("cannot get a ticket for HTTP/" + host + " (run kinit first)", major, minor);
  return token;
}

}  // namespace tusk::login
