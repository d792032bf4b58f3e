#include "common/net/wide_aes.h"

#if defined(__x86_64__)
#include <cpuid.h>
#endif
#include <openssl/core_dispatch.h>
#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/params.h>
#include <openssl/provider.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <new>
#include <string_view>
#include <utility>

#include "common/net/gcm.h"

namespace tusk::net {
namespace {

constexpr size_t kRecordHeaderBytes = 5;  // all that TLS 1.3 authenticates without encrypting it

struct GcmSource {
  const char* name = nullptr;
  std::unique_ptr<Gcm> (*make)() = nullptr;
};

// In the versions that Debian 12 has, the first library uses VAES only with AVX-512, and the second only with 256 bits.
GcmSource ChooseGcm() {
#if defined(__x86_64__)
  unsigned eax = 0, ebx = 0, ecx = 0, edx = 0;  // clang's __builtin_cpu_supports does not know VAES
  if (__get_cpuid_count(7, 0, &eax, &ebx, &ecx, &edx) == 0 || (ecx & bit_VAES) == 0) return {};
  if (__builtin_cpu_supports("avx512f") && MakeMultiBufferGcm() != nullptr) return {"libipsec-mb1", &MakeMultiBufferGcm};
  if (MakeGcryptGcm() != nullptr) return {"libgcrypt20", &MakeGcryptGcm};
#endif
  return {};
}

const GcmSource& ChosenGcm() {
  static const GcmSource source = ChooseGcm();
  return source;
}

// One direction of a connection. For each record OpenSSL gives a nonce, the header and the text, in this order, and then ends it;
// any other order is refused. The functions are those of provider-cipher(7): 1 is success.
struct WideGcm {
  enum class Awaits { kNonce, kHeader, kText };

  static void* New(void* /*provider*/) noexcept {
    try {
      auto self = std::make_unique<WideGcm>();
      self->gcm = ChosenGcm().make();
      return self->gcm == nullptr ? nullptr : self.release();
    } catch (const std::bad_alloc&) {
      return nullptr;
    }
  }

  static void Free(WideGcm* self) {
    OPENSSL_cleanse(self->nonce.data(), kGcmNonceBytes);
    delete self;
  }

  template <bool kEncrypts>
  static int Begin(WideGcm* self, const uint8_t* key, size_t key_bytes, const uint8_t* nonce, size_t nonce_bytes,
                   const OSSL_PARAM* parameters) {
    self->encrypts = kEncrypts;
    self->awaits = Awaits::kNonce;
    self->has_tag = false;
    if (key != nullptr) {
      self->has_key = key_bytes == kGcmKeyBytes && self->gcm->SetKey(key);
      if (!self->has_key) return 0;
    }
    if (nonce != nullptr) {
      if (nonce_bytes != kGcmNonceBytes || !self->has_key) return 0;
      std::copy_n(nonce, kGcmNonceBytes, self->nonce.begin());
      self->awaits = Awaits::kHeader;
    }
    return Set(self, parameters);
  }

  // Without `out` it is the header.
  static int Update(WideGcm* self, uint8_t* out, size_t* written, size_t room, const uint8_t* in, size_t bytes) {
    if (out == nullptr) {
      if (self->awaits != Awaits::kHeader || bytes != kRecordHeaderBytes) return 0;
      if (!self->gcm->Begin(self->nonce.data(), {in, bytes})) return 0;
      self->awaits = Awaits::kText;
    } else if (self->awaits != Awaits::kText || room < bytes) {
      return 0;
    } else if (!(self->encrypts ? self->gcm->Encrypt({in, bytes}, out) : self->gcm->Decrypt({in, bytes}, out))) {
      self->awaits = Awaits::kNonce;
      return 0;
    }
    *written = bytes;
    return 1;
  }

  // The nonce is spent with it: a second record under the same one would give the key of the tags away.
  static int End(WideGcm* self, uint8_t* /*out*/, size_t* written, size_t /*room*/) {
    *written = 0;
    if (std::exchange(self->awaits, Awaits::kNonce) != Awaits::kText) return 0;
    if (self->encrypts) {
      self->has_tag = self->gcm->Finish(self->tag.data());
      return self->has_tag;
    }
    std::array<uint8_t, kGcmTagBytes> right{};
    return std::exchange(self->has_tag, false) && self->gcm->Finish(right.data()) &&
           CRYPTO_memcmp(right.data(), self->tag.data(), kGcmTagBytes) == 0;
  }

  static int Set(WideGcm* self, const OSSL_PARAM* parameters) {
    for (const OSSL_PARAM* one = parameters; one != nullptr && one->key != nullptr; ++one) {
      const std::string_view name = one->key;
      size_t bytes = 0;
      if (name == OSSL_CIPHER_PARAM_AEAD_TAG && !self->encrypts && one->data != nullptr && one->data_size == kGcmTagBytes) {
        std::copy_n(static_cast<const uint8_t*>(one->data), kGcmTagBytes, self->tag.begin());
        self->has_tag = true;
      } else if (name != OSSL_CIPHER_PARAM_AEAD_IVLEN || OSSL_PARAM_get_size_t(one, &bytes) != 1 || bytes != kGcmNonceBytes) {
        return 0;
      }
    }
    return 1;
  }

  static int Get(WideGcm* self, OSSL_PARAM* parameters) {
    OSSL_PARAM* const tag = OSSL_PARAM_locate(parameters, OSSL_CIPHER_PARAM_AEAD_TAG);
    if (tag == nullptr) return Describe(parameters);
    return self->encrypts && self->has_tag && OSSL_PARAM_set_octet_string(tag, self->tag.data(), kGcmTagBytes) == 1;
  }

  static int Describe(OSSL_PARAM* parameters) {
    static constexpr std::pair<std::string_view, size_t> kFacts[] = {{OSSL_CIPHER_PARAM_IVLEN, kGcmNonceBytes},
                                                                     {OSSL_CIPHER_PARAM_KEYLEN, kGcmKeyBytes},
                                                                     {OSSL_CIPHER_PARAM_BLOCK_SIZE, 1},
                                                                     {OSSL_CIPHER_PARAM_MODE, EVP_CIPH_GCM_MODE},
                                                                     {OSSL_CIPHER_PARAM_AEAD, 1},
                                                                     {OSSL_CIPHER_PARAM_CUSTOM_IV, 1},
                                                                     {OSSL_CIPHER_PARAM_AEAD_TAGLEN, kGcmTagBytes}};
    for (OSSL_PARAM* one = parameters; one != nullptr && one->key != nullptr; ++one) {
      const auto fact = std::ranges::find(kFacts, one->key, &std::pair<std::string_view, size_t>::first);
      if (fact != std::end(kFacts) && OSSL_PARAM_set_size_t(one, fact->second) != 1) return 0;
    }
    return 1;
  }

  std::unique_ptr<Gcm> gcm;
  std::array<uint8_t, kGcmNonceBytes> nonce;
  std::array<uint8_t, kGcmTagBytes> tag;
  Awaits awaits = Awaits::kNonce;
  bool encrypts = false, has_key = false, has_tag = false;
};

template <class Function>
OSSL_DISPATCH Dispatched(int id, Function* function) {
  return {id, reinterpret_cast<void (*)()>(function)};
}

const OSSL_ALGORITHM* WideAlgorithms(void* /*provider*/, int operation, int* no_cache) {
  static const OSSL_DISPATCH kFunctions[] = {Dispatched(OSSL_FUNC_CIPHER_NEWCTX, &WideGcm::New),
                                             Dispatched(OSSL_FUNC_CIPHER_FREECTX, &WideGcm::Free),
                                             Dispatched(OSSL_FUNC_CIPHER_ENCRYPT_INIT, &WideGcm::Begin<true>),
                                             Dispatched(OSSL_FUNC_CIPHER_DECRYPT_INIT, &WideGcm::Begin<false>),
                                             Dispatched(OSSL_FUNC_CIPHER_UPDATE, &WideGcm::Update),
                                             Dispatched(OSSL_FUNC_CIPHER_FINAL, &WideGcm::End),
                                             Dispatched(OSSL_FUNC_CIPHER_GET_PARAMS, &WideGcm::Describe),
                                             Dispatched(OSSL_FUNC_CIPHER_GET_CTX_PARAMS, &WideGcm::Get),
                                             Dispatched(OSSL_FUNC_CIPHER_SET_CTX_PARAMS, &WideGcm::Set),
                                             {}};
  static const OSSL_ALGORITHM kCiphers[] = {{"AES-128-GCM:id-aes128-GCM", "provider=tusk", kFunctions, nullptr}, {}};
  *no_cache = 0;
  return operation == OSSL_OP_CIPHER ? kCiphers : nullptr;
}

int StartWideProvider(const OSSL_CORE_HANDLE*, const OSSL_DISPATCH*, const OSSL_DISPATCH** functions, void** provider) {
  static const OSSL_DISPATCH kFunctions[] = {Dispatched(OSSL_FUNC_PROVIDER_QUERY_OPERATION, &WideAlgorithms), {}};
  *functions = kFunctions;
  *provider = nullptr;
  return 1;
}

// Apart from the process's own OpenSSL, so that nobody else who asks for AES-GCM gets a cipher that does so little.
OSSL_LIB_CTX* MakeWideLibrary() {
  // A machine whose OpenSSL is held to certified ciphers keeps them.
  if (EVP_default_properties_is_fips_enabled(nullptr) == 1 || ChosenGcm().make == nullptr) return nullptr;
  OSSL_LIB_CTX* const library = OSSL_LIB_CTX_new();
  if (library != nullptr && OSSL_PROVIDER_load(library, "default") != nullptr &&
      OSSL_PROVIDER_add_builtin(library, "tusk", &StartWideProvider) == 1 && OSSL_PROVIDER_load(library, "tusk") != nullptr) {
    return library;
  }
  OSSL_LIB_CTX_free(library);
  return nullptr;
}

}  // namespace

ossl_lib_ctx_st* WideAesLibrary() {
  static OSSL_LIB_CTX* const library = MakeWideLibrary();  // never freed: connections may outlive static objects
  return library;
}

const char* WideAesSource() { return WideAesLibrary() == nullptr ? nullptr : ChosenGcm().name; }

}  // namespace tusk::net
