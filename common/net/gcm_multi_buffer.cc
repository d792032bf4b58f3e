#include "common/net/gcm.h"

#if defined(__x86_64__) && __has_include(<intel-ipsec-mb.h>)

#include <dlfcn.h>
#include <intel-ipsec-mb.h>
#include <openssl/crypto.h>

namespace tusk::net {
namespace {

const IMB_MGR* LoadMultiBuffer() {
  if (IMB_VERSION_NUM >= IMB_VERSION(2, 0, 0)) return nullptr;  // these headers do not describe the library that is loaded below
  void* const library = ::dlopen("libIPSec_MB.so.1", RTLD_LAZY | RTLD_LOCAL);
  if (library == nullptr) return nullptr;
  const auto allocate = reinterpret_cast<decltype(&alloc_mb_mgr)>(::dlsym(library, "alloc_mb_mgr"));
  const auto prepare = reinterpret_cast<decltype(&init_mb_mgr_auto)>(::dlsym(library, "init_mb_mgr_auto"));
  IMB_MGR* const manager = allocate == nullptr || prepare == nullptr ? nullptr : allocate(0);
  if (manager == nullptr) return nullptr;
  prepare(manager, nullptr);
  return (manager->features & IMB_FEATURE_SELF_TEST_PASS) != 0 ? manager : nullptr;
}

class MultiBufferGcm final : public Gcm {
 public:
  explicit MultiBufferGcm(const IMB_MGR* manager) : manager_(manager) {}
  ~MultiBufferGcm() override {
    OPENSSL_cleanse(&keys_, sizeof keys_);
    OPENSSL_cleanse(&message_, sizeof message_);
  }

  bool SetKey(const uint8_t* key) override {
    IMB_AES128_GCM_PRE(manager_, key, &keys_);
    return true;
  }
  bool Begin(const uint8_t* nonce, std::span<const uint8_t> header) override {
    IMB_AES128_GCM_INIT(manager_, &keys_, &message_, nonce, header.data(), header.size());
    return true;
  }
  bool Encrypt(std::span<const uint8_t> in, uint8_t* out) override {
    encrypts_ = true;
    IMB_AES128_GCM_ENC_UPDATE(manager_, &keys_, &message_, out, in.data(), in.size());
    return true;
  }
  bool Decrypt(std::span<const uint8_t> in, uint8_t* out) override {
    encrypts_ = false;
    IMB_AES128_GCM_DEC_UPDATE(manager_, &keys_, &message_, out, in.data(), in.size());
    return true;
  }
  bool Finish(uint8_t* tag) override {
    if (encrypts_) {
      IMB_AES128_GCM_ENC_FINALIZE(manager_, &keys_, &message_, tag, kGcmTagBytes);
    } else {
      IMB_AES128_GCM_DEC_FINALIZE(manager_, &keys_, &message_, tag, kGcmTagBytes);
    }
    return true;
  }

 private:
  alignas(64) gcm_key_data keys_{};
  gcm_context_data message_{};
  const IMB_MGR* const manager_;  // only its table of functions is used, which threads may share
  bool encrypts_ = false;
};

}  // namespace

std::unique_ptr<Gcm> MakeMultiBufferGcm() {
  static const IMB_MGR* const manager = LoadMultiBuffer();
  return manager == nullptr ? nullptr : std::make_unique<MultiBufferGcm>(manager);
}

}  // namespace tusk::net

#else  // the library exists for x86-64 alone

std::unique_ptr<tusk::net::Gcm> tusk::net::MakeMultiBufferGcm() { return nullptr; }

#endif
