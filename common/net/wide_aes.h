// AES-128-GCM with the processor's vector AES instructions (VAES), for TLS 1.3. OpenSSL 3.0 knows the 128-bit ones alone, and with
// them the cipher is the largest cost of a secured transfer.
//
// The cipher is that of another library (gcm.h), handed to OpenSSL as a provider. Handshake, keys and records stay OpenSSL's, and
// the bytes on the wire are the same: a peer needs none of it.
// Thread: any.
#pragma once

struct ossl_lib_ctx_st;

namespace tusk::net {

// The query with which algorithms of WideAesLibrary() are fetched: this cipher, and OpenSSL's own for all else.
inline constexpr char kPreferWideAes[] = "?provider=tusk";

// OpenSSL with that cipher, which does no more than TLS 1.3 asks of it. Null, which is OpenSSL as it comes: the processor or the
// library is missing.
ossl_lib_ctx_st* WideAesLibrary();

// The name of the library whose cipher that is. It is null when WideAesLibrary() is.
const char* WideAesSource();

}  // namespace tusk::net
