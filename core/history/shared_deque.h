// A queue whose copies share their elements, so that copying a long journal for a save does not stall the cluster. Each copy
// belongs to one thread at a time.
#pragma once

#include <cstddef>
#include <deque>
#include <iterator>
#include <memory>
#include <utility>

#include "core/base/sole.h"

namespace hw::history {

/// A change invalidates the references to the elements at that end of the queue, if a copy shares them.
template <class T>
class SharedDeque {
 public:
  /// It has the operations that loops and binary searches need.
  class Iterator {
   public:
    using iterator_category = std::random_access_iterator_tag;
    using value_type = T;
    using difference_type = std::ptrdiff_t;
    using pointer = const T*;
    using reference = const T&;

    Iterator(const SharedDeque& queue, std::size_t index) : queue_(&queue), index_(static_cast<difference_type>(index)) {}
    const T& operator*() const { return (*queue_)[static_cast<std::size_t>(index_)]; }
    Iterator& operator+=(difference_type steps) {
      index_ += steps;
      return *this;
    }
    Iterator& operator++() { return *this += 1; }
    Iterator& operator--() { return *this += -1; }
    difference_type operator-(const Iterator& other) const { return index_ - other.index_; }
    bool operator==(const Iterator& other) const = default;

   private:
    const SharedDeque* queue_;
    difference_type index_;
  };

  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  const T& operator[](std::size_t index) const {
    const Chunk& first = *chunks_.front();
    if (index < first.size()) return first[index];
    index -= first.size();
    return (*chunks_[1 + index / kChunkSize])[index % kChunkSize];
  }
  const T& front() const { return chunks_.front()->front(); }
  Iterator begin() const { return {*this, 0}; }
  Iterator end() const { return {*this, size_}; }

  void push_back(T value) {
    if (chunks_.empty() || chunks_.back()->size() == kChunkSize) chunks_.push_back(std::make_shared<Chunk>());
    unshared(chunks_.back()).push_back(std::move(value));
    ++size_;
  }
  void pop_front() {
    unshared(chunks_.front()).pop_front();
    if (chunks_.front()->empty()) chunks_.pop_front();
    --size_;
  }
  void pop_back() {
    unshared(chunks_.back()).pop_back();
    if (chunks_.back()->empty()) chunks_.pop_back();
    --size_;
  }

 private:
  using Chunk = std::deque<T>;
  static constexpr std::size_t kChunkSize = 512;

  /// No chunk is empty, and all but the first and the last are full.
  std::deque<std::shared_ptr<Chunk>> chunks_;
  std::size_t size_ = 0;
};

}  // namespace hw::history
