// An expected failure: Kafka's error code and the sentence a person reads.
#pragma once

#include <new>
#include <string>
#include <utility>

#include "core/base/check.h"
#include "core/base/error_code.h"
#include "core/base/text.h"

namespace hw {

struct Error {
  ErrorCode code = ErrorCode::UNKNOWN_SERVER_ERROR;
  Text text;
};

/// A value or an Error. Reading the wrong one is a bug and fails a check. (Not std::variant: there are hundreds of these, and each costs the
/// compiler a tenth so.)
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : ok_(true) { ::new (static_cast<void*>(&value_)) T(std::move(value)); }
  Result(Error error) : ok_(false) { ::new (static_cast<void*>(&error_)) Error(std::move(error)); }
  Result(const Result& other) : ok_(other.ok_) {
    if (ok_)
      ::new (static_cast<void*>(&value_)) T(other.value_);
    else
      ::new (static_cast<void*>(&error_)) Error(other.error_);
  }
  Result(Result&& other) noexcept : ok_(other.ok_) { take(other); }
  Result& operator=(Result other) noexcept {
    end();
    ok_ = other.ok_;
    take(other);
    return *this;
  }
  ~Result() { end(); }

  bool ok() const { return ok_; }
  explicit operator bool() const { return ok(); }
  T& value() {
    if (!ok_) misread();
    return value_;
  }
  const T& value() const {
    if (!ok_) misread();
    return value_;
  }
  const Error& error() const {
    HW_CHECK(!ok(), "error of a good result");
    return error_;
  }

 private:
  void take(Result& other) noexcept {
    if (ok_)
      ::new (static_cast<void*>(&value_)) T(std::move(other.value_));
    else
      ::new (static_cast<void*>(&error_)) Error(std::move(other.error_));
  }
  void end() noexcept {
    if (ok_)
      value_.~T();
    else
      error_.~Error();
  }
  [[noreturn]] void misread() const;

  union {
    T value_;
    Error error_;
  };
  bool ok_;
};

template <class T>
void Result<T>::misread() const {
  check_failed("ok()", __FILE__, __LINE__, "value of a failed result: " + error_.text.english());
}

struct Done {};
using Status = Result<Done>;

}  // namespace hw
