// A library that is loaded when it is first needed, because linking it would slow the start of every command. It stays loaded.
//
// Thread: one while functions are looked up.
#pragma once

#include <dlfcn.h>

#include <initializer_list>

namespace tusk::login {

class SharedLibrary {
 public:
  // Loads the first of these that exists.
  SharedLibrary(std::initializer_list<const char*> names) {
    for (const char* const name : names) {
      if (handle_ == nullptr) handle_ = ::dlopen(name, RTLD_NOW | RTLD_LOCAL);
    }
  }

  template <class Function>
  Function* Find(const char* name) {
    void* const function = handle_ == nullptr ? nullptr : ::dlsym(handle_, name);
    has_all_ = has_all_ && function != nullptr;
    return reinterpret_cast<Function*>(function);
  }
  bool has_all() const { return has_all_; }

 private:
  void* handle_ = nullptr;
  bool has_all_ = true;
};

}  // namespace tusk::login
