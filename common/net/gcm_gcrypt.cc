#include "common/net/gcm.h"

#if __has_include(<gcrypt.h>)

#include <dlfcn.h>
#include <gcrypt.h>

#include <optional>
#include <type_traits>

namespace tusk::net {
namespace {

struct GcryptFunctions {
  decltype(&gcry_check_version) check_version;
  decltype(&gcry_control) control;
  decltype(&gcry_cipher_open) open;
  decltype(&gcry_cipher_close) close;
  decltype(&gcry_cipher_ctl) cipher_control;
  decltype(&gcry_cipher_setkey) set_key;
  decltype(&gcry_cipher_setiv) set_nonce;
  decltype(&gcry_cipher_authenticate) authenticate;
  decltype(&gcry_cipher_encrypt) encrypt;
  decltype(&gcry_cipher_decrypt) decrypt;
  decltype(&gcry_cipher_gettag) get_tag;
};

std::optional<GcryptFunctions> LoadGcrypt() {
  void* const library = ::dlopen("libgcrypt.so.20", RTLD_LAZY | RTLD_LOCAL);
  if (library == nullptr) return std::nullopt;
  const auto find = [library](auto& function, const char* name) {
    function = reinterpret_cast<std::remove_reference_t<decltype(function)>>(::dlsym(library, name));
    return function != nullptr;
  };
  GcryptFunctions gcrypt{};
  const bool found = find(gcrypt.check_version, "gcry_check_version") && find(gcrypt.control, "gcry_control") &&
                     find(gcrypt.open, "gcry_cipher_open") && find(gcrypt.close, "gcry_cipher_close") &&
                     find(gcrypt.cipher_control, "gcry_cipher_ctl") && find(gcrypt.set_key, "gcry_cipher_setkey") &&
                     find(gcrypt.set_nonce, "gcry_cipher_setiv") && find(gcrypt.authenticate, "gcry_cipher_authenticate") &&
                     find(gcrypt.encrypt, "gcry_cipher_encrypt") && find(gcrypt.decrypt, "gcry_cipher_decrypt") &&
                     find(gcrypt.get_tag, "gcry_cipher_gettag");
  // The check of the version also initializes the library. Older versions have no vector AES.
  if (!found || gcrypt.check_version("1.10.0") == nullptr) return std::nullopt;
  // In FIPS mode the library does not encrypt with the caller's nonce.
  if (gcrypt.control(GCRYCTL_FIPS_MODE_P, 0) != 0) return std::nullopt;
  return gcrypt;
}

class GcryptGcm final : public Gcm {
 public:
  GcryptGcm(const GcryptFunctions& gcrypt, gcry_cipher_hd_t cipher) : gcrypt_(gcrypt), cipher_(cipher) {}
  ~GcryptGcm() override { gcrypt_.close(cipher_); }
  GcryptGcm(const GcryptGcm&) = delete;

  bool SetKey(const uint8_t* key) override { return gcrypt_.set_key(cipher_, key, kGcmKeyBytes) == 0; }
  bool Begin(const uint8_t* nonce, std::span<const uint8_t> header) override {
    return gcrypt_.cipher_control(cipher_, GCRYCTL_RESET, nullptr, 0) == 0 &&
           gcrypt_.set_nonce(cipher_, nonce, kGcmNonceBytes) == 0 &&
           gcrypt_.authenticate(cipher_, header.data(), header.size()) == 0;
  }
  bool Encrypt(std::span<const uint8_t> in, uint8_t* out) override { return Pass(gcrypt_.encrypt, in, out); }
  bool Decrypt(std::span<const uint8_t> in, uint8_t* out) override { return Pass(gcrypt_.decrypt, in, out); }
  bool Finish(uint8_t* tag) override { return gcrypt_.get_tag(cipher_, tag, kGcmTagBytes) == 0; }

 private:
  // The library works in place when it is given no input.
  bool Pass(decltype(&gcry_cipher_encrypt) function, std::span<const uint8_t> in, uint8_t* out) {
    if (in.data() == out) return function(cipher_, out, in.size(), nullptr, 0) == 0;
    return function(cipher_, out, in.size(), in.data(), in.size()) == 0;
  }

  const GcryptFunctions& gcrypt_;
  gcry_cipher_hd_t cipher_;
};

}  // namespace

std::unique_ptr<Gcm> MakeGcryptGcm() {
  static const std::optional<GcryptFunctions> gcrypt = LoadGcrypt();
  gcry_cipher_hd_t cipher = nullptr;
  if (!gcrypt || gcrypt->open(&cipher, GCRY_CIPHER_AES128, GCRY_CIPHER_MODE_GCM, 0) != 0) return nullptr;
  return std::make_unique<GcryptGcm>(*gcrypt, cipher);
}

}  // namespace tusk::net

#else

std::unique_ptr<tusk::net::Gcm> tusk::net::MakeGcryptGcm() { return nullptr; }

#endif
