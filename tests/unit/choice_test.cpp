// Choice constructs and destroys its values by hand, so these tests count the values that are alive.
#include "core/base/choice.h"

#include <gtest/gtest.h>

#include <memory>
#include <stdexcept>
#include <string>

#include "core/base/checks_throw.h"

namespace hw::choice_test {

struct Empty {};

/// A text that knows how many objects of its type exist.
struct Counted {
  static inline int alive = 0;
  std::string text;

  explicit Counted(std::string given) : text(std::move(given)) { ++alive; }
  Counted(const Counted& other) : text(other.text) { ++alive; }
  Counted(Counted&& other) noexcept : text(std::move(other.text)) { ++alive; }
  ~Counted() { --alive; }
};

struct Node;
struct Parent {
  std::shared_ptr<Node> child;
};
struct Alternatives : Types<Empty, int, Counted, Parent> {};
using Value = Choice<Alternatives>;

struct Node {
  Value value;
};

// Longer than any string that is stored inline.
constexpr const char* kText = "a text that needs memory of its own";

TEST(Choice, HoldsOneAlternative) {
  EXPECT_TRUE(holds_alternative<Empty>(Value{}));
  Value value = 7;
  EXPECT_EQ(value.index(), 1U);
  EXPECT_EQ(get_if<Counted>(&value), nullptr);
  EXPECT_EQ(get_if<int>(static_cast<Value*>(nullptr)), nullptr);
  ++get<int>(value);
  EXPECT_EQ(*get_if<int>(&value), 8);
  EXPECT_EQ(visit([](const auto& held) { return sizeof held; }, value), sizeof(int));
}

TEST(Choice, ReadingAnotherAlternativeFailsACheck) {
  const ChecksThrow throwing;
  EXPECT_THROW(get<Counted>(Value{7}), std::logic_error);
}

TEST(Choice, DestroysEachValueOnce) {
  {
    Value first = Counted(kText);
    Value second = first;
    EXPECT_EQ(Counted::alive, 2);
    get<Counted>(second).text += '!';
    EXPECT_EQ(get<Counted>(first).text, kText);
    first = 7;
    EXPECT_EQ(Counted::alive, 1);
    first = std::move(second);
    EXPECT_EQ(get<Counted>(first).text, std::string(kText) + '!');
  }
  EXPECT_EQ(Counted::alive, 0);
}

TEST(Choice, SelfAssignmentKeepsTheValue) {
  Value value = Counted(kText);
  Value& same = value;
  value = same;
  value = std::move(same);
  EXPECT_EQ(get<Counted>(value).text, kText);
  EXPECT_EQ(Counted::alive, 1);
}

TEST(Choice, MoveAssignmentReadsASourceThatTheTargetOwns) {
  // The deleter overwrites the source, so a late read gives a wrong value even without a sanitizer.
  Node child{Counted(kText)};
  Value value = Parent{std::shared_ptr<Node>(&child, [](Node* node) { node->value = -1; })};
  value = std::move(get<Parent>(value).child->value);
  ASSERT_TRUE(holds_alternative<Counted>(value));
  EXPECT_EQ(get<Counted>(value).text, kText);
  EXPECT_EQ(Counted::alive, 1);
}

}  // namespace hw::choice_test
