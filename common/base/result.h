// Result<T>: a T, or the Status that says why there is none. Never holds an ok Status.
//
// Thread: a value; as thread-safe as T.
#pragma once

#include <cstdlib>
#include <memory>
#include <new>
#include <type_traits>
#include <utility>
#include <variant>

#include "common/base/status.h"

namespace tusk {

namespace result_internal {
[[noreturn]] inline void ThrowNoValue() { throw std::bad_variant_access(); }
}  // namespace result_internal

// Not a std::variant, which is some thirty classes to compile for each T.
template <class T>
class [[nodiscard]] Result {
 public:
  using value_type = T;

  Result(T value) : value_(std::move(value)) {}         // NOLINT(google-explicit-constructor)
  Result(Status status) : status_(std::move(status)) {  // NOLINT(google-explicit-constructor)
    if (ok()) std::abort();                             // a success without a value is a bug at the caller
  }
  Result(const Result& other)
    requires std::is_copy_constructible_v<T>
      : status_(other.status_) {
    if (ok()) ::new (Place()) T(other.value_);
  }
  Result(Result&& other) noexcept(std::is_nothrow_move_constructible_v<T>) : status_(std::move(other.status_)) {
    if (ok()) ::new (Place()) T(std::move(other.value_));
  }
  Result& operator=(const Result& other)
    requires std::is_copy_constructible_v<T> && std::is_move_assignable_v<T>
  {
    return *this = Result(other);
  }
  Result& operator=(Result&& other) noexcept(std::is_nothrow_move_constructible_v<T>&& std::is_nothrow_move_assignable_v<T>)
    requires std::is_move_assignable_v<T>
  {
    Status taken = std::move(other.status_);  // first, as `other` may lie in the value that ends here
    if (ok() && taken.ok()) {
      value_ = std::move(other.value_);
    } else if (taken.ok()) {
      ::new (Place()) T(std::move(other.value_));
    } else if (ok()) {
      value_.~T();
    }
    status_ = std::move(taken);
    return *this;
  }
  ~Result() {
    if (ok()) value_.~T();
  }

  bool ok() const { return status_.ok(); }
  explicit operator bool() const { return ok(); }

  Status status() const& { return status_; }
  Status status() && { return std::move(status_); }

  // Only when ok(); std::bad_variant_access otherwise.
  T& value() & {
    if (!ok()) result_internal::ThrowNoValue();
    return value_;
  }
  const T& value() const& {
    if (!ok()) result_internal::ThrowNoValue();
    return value_;
  }
  T&& value() && { return std::move(value()); }
  T& operator*() & { return value(); }
  const T& operator*() const& { return value(); }
  T&& operator*() && { return std::move(*this).value(); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &value(); }

 private:
  void* Place() { return const_cast<std::remove_const_t<T>*>(std::addressof(value_)); }

  Status status_;  // keeps its code when it is moved from
  union {
    T value_;  // lives while ok()
  };
};

}  // namespace tusk
