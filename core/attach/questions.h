// What the console asks of a real cluster, answered from what was seen: where Kafka's tools know the question, in their words. One thread.
#pragma once

#include "core/attach/course.h"
#include "core/attach/pictures.h"
#include "core/scenario/session/session.h"

namespace hw::attach {

/// The state as a simulated cluster that stands at time 0, or with `topic` that topic alone. Errors: the simulation refused it.
Result<scenario::Session> copy_of(const remote::Seen& seen, const std::optional<std::string>& topic = std::nullopt);
/// Such a cluster as a scenario file.
std::string scenario_of(const remote::Seen& seen);

/// `seen`: of the moment shown; `numbers`: of now.
scenario::Answer answer(const Command& question, const remote::Seen& seen, const Course& course, const Numbers& numbers);

}  // namespace hw::attach
