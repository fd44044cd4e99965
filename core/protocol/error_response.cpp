#include "core/protocol/error_response.h"

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/protocol/struct_view.h"

namespace hw::protocol {
namespace {

using ViewScalar = StructView::Scalar;
using ViewList = StructView::List;

/// A struct on the heap, and its view.
struct ViewedStruct {
  std::shared_ptr<const void> body;
  StructView view;
};

const ApiMessages& messages_of(ApiKey api) { return *find_api_messages(static_cast<std::int16_t>(api)); }

/// The caller only reads through this view.
StructView view_of_request(ApiKey api, const void* request) {
  return StructView::of(*messages_of(api).request.type, const_cast<void*>(request));
}

/// A copy of `response`, or a new response if it is null.
ViewedStruct copy_of_response(ApiKey api, const void* response) {
  const MessageType& message = messages_of(api).response;
  const std::shared_ptr<void> body = response == nullptr ? message.make() : message.copy(response);
  return {body, StructView::of(*message.type, body.get())};
}

bool is_error_code_field(const ViewScalar& field) {
  return field.int16 != nullptr && field.is_named({"ErrorCode", "PartitionErrorCode"});
}
bool is_partition_field(const ViewScalar& field) {
  return field.int32 != nullptr && field.is_named({"", "Index", "Partition", "PartitionIndex", "PartitionId"});
}

/// Adds the topic that `item` names to `at`, and says whether it names one.
bool read_topic_of(const StructView& item, NamedPartition& at) {
  bool found = false;
  for (const ViewScalar& field : item.scalars) {
    if (field.is_text() && field.is_named({"", "Name", "Topic", "TopicName"})) {
      at.topic = field.text();
      found = true;
    } else if (field.uuid != nullptr && field.is_named({"TopicId"})) {
      at.topic_id = *field.uuid;
      found = true;
    }
  }
  return found;
}

void collect_topic(const StructView& item, RequestSubject& subject) {
  NamedPartition at;
  if (!read_topic_of(item, at)) return;
  subject.partitions.push_back(at);
  for (const ViewList& list : item.lists) {
    for (std::size_t i = 0; i < list.size && std::string_view(list.spec.name).contains("Partition"); ++i) {
      const StructView partition = list.at(i);
      if (const ViewScalar* index = first_where(partition.scalars, is_partition_field))
        subject.partitions.push_back({at.topic, at.topic_id, *index->int32});
    }
  }
}

void collect_subject(const StructView& view, bool is_group_item, RequestSubject& subject) {
  for (const ViewScalar& field : view.scalars) {
    // "Key" is FindCoordinator's name for the group.
    if (field.is_text() && (field.is_named({"GroupId", "Key"}) || (is_group_item && field.is_named({""}))))
      subject.groups.push_back(field.text());
  }
  for (const ViewList& list : view.lists) {
    const std::string_view name = list.spec.name;
    // A fetch lists the topics that it no longer reads.
    if (name.starts_with("Forgotten")) continue;
    const bool of_groups = name.starts_with("Group") || name == "CoordinatorKeys";
    for (std::size_t i = 0; i < list.size; ++i) {
      if (name.contains("Topic"))
        collect_topic(list.at(i), subject);
      else if (of_groups)
        collect_subject(list.at(i), true, subject);
    }
  }
}

void give_each_list_an_item(StructView view) {
  for (ViewList& list : view.lists) {
    list.resize(1);
    give_each_list_an_item(list.at(0));
  }
}

/// Whether the items of an empty list can carry an error. The list is empty again afterwards.
bool items_have_error_code(ViewList& list) {
  list.resize(1);
  StructView item = list.at(0);
  const bool found =
      first_where(item.scalars, is_error_code_field) != nullptr || first_where(item.lists, items_have_error_code) != nullptr;
  list.resize(0);
  return found;
}

/// Requests and responses often name the same thing differently, but both name it first.
void copy_identity(const StructView& from, const StructView& to) {
  const auto copy = [&](auto test, auto assign) {
    const ViewScalar* source = first_where(from.scalars, test);
    const ViewScalar* target = first_where(to.scalars, test);
    if (source != nullptr && target != nullptr) assign(*source, *target);
  };
  copy([](const ViewScalar& f) { return f.is_text() && !f.is_named({"ErrorMessage"}); },
       [](const ViewScalar& a, const ViewScalar& b) { b.set_text(a.text()); });
  copy([](const ViewScalar& f) { return f.uuid != nullptr; }, [](const ViewScalar& a, const ViewScalar& b) { *b.uuid = *a.uuid; });
  copy([](const ViewScalar& f) { return f.int8 != nullptr && f.is_named({"ResourceType"}); },
       [](const ViewScalar& a, const ViewScalar& b) { *b.int8 = *a.int8; });
  copy(is_partition_field, [](const ViewScalar& a, const ViewScalar& b) { *b.int32 = *a.int32; });
}

void mirror_lists(const StructView& request, StructView response, std::int16_t version) {
  const auto asked = std::find_if(request.lists.begin(), request.lists.end(), [](const ViewList& list) { return list.size > 0; });
  if (asked == request.lists.end()) return;
  for (ViewList& list : response.lists) {
    if (!list.spec.versions.has(version) || !items_have_error_code(list)) continue;
    list.resize(asked->size);
    for (std::size_t i = 0; i < list.size; ++i) {
      copy_identity(asked->at(i), list.at(i));
      mirror_lists(asked->at(i), list.at(i), version);
    }
    return;
  }
}

/// Returns whether the error was set in `view` or below it. `at` is what the enclosing items name.
bool set_response_error(const StructView& view, std::int16_t version, const ResponseError& error, int depth, NamedPartition at) {
  if (const ViewScalar* index = first_where(view.scalars, is_partition_field))
    at.partition = *index->int32;
  else
    read_topic_of(view, at);
  const NamedPartition* only = error.only ? &*error.only : nullptr;
  const bool is_target = only == nullptr || ((at.topic_id.is_zero() ? at.topic == only->topic : at.topic_id == only->topic_id) &&
                                             (only->partition < 0 || at.partition == only->partition));
  const ViewScalar* code =
      first_where(view.scalars, [&](const ViewScalar& f) { return is_error_code_field(f) && f.spec.versions.has(version); });
  const bool can_set = code != nullptr && is_target;
  bool below = false;
  if (!can_set || depth < error.depth) {
    for (const ViewList& list : view.lists) {
      for (std::size_t i = 0; i < list.size; ++i) below = set_response_error(list.at(i), version, error, depth + 1, at) || below;
    }
  }
  if (below || !can_set) return below;
  *code->int16 = static_cast<std::int16_t>(error.error);
  if (const ViewScalar* text =
          first_where(view.scalars, [](const ViewScalar& f) { return f.is_text() && f.is_named({"ErrorMessage"}); }))
    text->set_text(error.message);
  return true;
}

}  // namespace

RequestSubject subject_of(ApiKey api, const void* request) {
  RequestSubject subject;
  collect_subject(view_of_request(api, request), false, subject);
  return subject;
}

RequestSubject example_subject(ApiKey api) {
  const MessageType& request = messages_of(api).request;
  const std::shared_ptr<void> example = request.make();
  // A view omits null lists.
  for (const FieldInfo& field : request.type->fields) {
    if (field.type->kind == TypeKind::nullable && field.type->element->kind == TypeKind::array)
      field.type->container.append(field.in(example.get()));
  }
  give_each_list_an_item(view_of_request(api, example.get()));
  return subject_of(api, example.get());
}

std::shared_ptr<const void> empty_response(ApiKey api, std::int16_t version, const void* request) {
  ViewedStruct response = copy_of_response(api, nullptr);
  mirror_lists(view_of_request(api, request), response.view, version);
  return std::move(response.body);
}

std::shared_ptr<const void> with_error(ApiKey api, std::int16_t version, const void* response, const ResponseError& error) {
  ViewedStruct copy = copy_of_response(api, response);
  // A response that does not name the topic, such as a heartbeat's, gets the error as a whole.
  if (!set_response_error(copy.view, version, error, 0, {}))
    set_response_error(copy.view, version, {error.error, error.message, {}, 0}, 0, {});
  return std::move(copy.body);
}

}  // namespace hw::protocol
