// The words of the language, each with what reads it. Only for core/language and core/console.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/language/reader.h"

namespace hw::scenario {

using Commands = std::vector<Command>;
/// Stands behind the first word. Faults are thrown as ParseFault.
using Read = void (*)(Reader&, Commands&);

/// A first word: what the rows of its commands say together.
struct Syntax {
  /// One of its forms: which command it is, told by the word behind the first. Empty: it has a value there, and is any other.
  struct Form {
    std::string_view second;
    std::string expected;  // "broker N"
    Read read;
  };
  std::string_view word;
  std::string usage;    // one form a line
  std::vector<TextId> meanings;  // of each command that begins with the word
  std::vector<Form> forms;

  void read(Reader& reader, Commands& out) const;
};

/// All words, in the order of help.
const std::vector<Syntax>& all_syntax();
const Syntax* find_syntax(std::string_view word);

/// Commands that are more than words and fields, or several at once: each has a function here and one that writes it in
/// format_command.cpp. All others are read and written by the form in their row: plain.h.
template <class T>
struct As {};
namespace by_hand {
void read(Reader&, Commands&, As<cmd::CreateCluster>);
void read(Reader&, Commands&, As<cmd::TopicCreate>);
void read(Reader&, Commands&, As<cmd::TopicAlter>);
void read(Reader&, Commands&, As<cmd::SetTopic>);
void read(Reader&, Commands&, As<cmd::SetBroker>);
void read(Reader&, Commands&, As<cmd::SetGroup>);
void read(Reader&, Commands&, As<cmd::BrokerAction>);
void read(Reader&, Commands&, As<cmd::ControllerAction>);
void read(Reader&, Commands&, As<cmd::Heal>);
void read(Reader&, Commands&, As<cmd::ReplicaFreeze>);
void read(Reader&, Commands&, As<cmd::Produce>);
void read(Reader&, Commands&, As<cmd::ConsumerStop>);
void read(Reader&, Commands&, As<cmd::Elect>);
void read(Reader&, Commands&, As<cmd::Reassign>);
void read(Reader&, Commands&, As<cmd::Describe>);
void read(Reader&, Commands&, As<cmd::Groups>);
void read(Reader&, Commands&, As<cmd::Why>);
void read(Reader&, Commands&, As<cmd::WhatIf>);
void read(Reader&, Commands&, As<cmd::Configs>);
void read(Reader&, Commands&, As<cmd::ReassignList>);
std::string write(const cmd::ReassignList& command);
// These are read and written in parse_injections.cpp.
void read(Reader&, Commands&, As<cmd::Inject>);
void read(Reader&, Commands&, As<cmd::Uninject>);
void read(Reader&, Commands&, As<cmd::ClientLink>);
void read(Reader&, Commands&, As<cmd::WaitFor>);
std::string write(const cmd::Inject& command);
std::string write(const cmd::Uninject& command);
std::string write(const cmd::ClientLink& command);
std::string write(const cmd::WaitFor& command);
// These are read and written in parse_racks.cpp.
void read(Reader&, Commands&, As<cmd::RackAction>);
void read(Reader&, Commands&, As<cmd::RackLink>);
void read(Reader&, Commands&, As<cmd::RollingRestart>);
void read(Reader&, Commands&, As<cmd::Balance>);
void read(Reader&, Commands&, As<cmd::ReassignPlan>);
std::string write(const cmd::RackAction& command);
std::string write(const cmd::RackLink& command);
std::string write(const cmd::RollingRestart& command);
std::string write(const cmd::Balance& command);
std::string write(const cmd::ReassignPlan& command);
}  // namespace by_hand

/// Whether the text begins with `rack:`.
bool is_rack_end(std::string_view text);
/// Reads a link that has a rack at one end or both, and the rest of the line.
void read_rack_link(Reader& reader, Commands& out, cmd::RackLink::Change change);

/// The words of `describe`'s filters, in the order of cmd::DescribeFilter; the first is empty.
const std::vector<std::string_view>& filter_words();
constexpr std::string_view first_word(const cmd::Row& row) { return row.forms.substr(0, row.forms.find_first_of(" \n")); }
/// The rows of these commands are in the order of their enums.
inline std::string_view verb_word(cmd::BrokerVerb verb) { return first_word(cmd::BrokerAction::rows[static_cast<std::size_t>(verb)]); }
inline std::string_view verb_word(cmd::ClientLink::Change change) { return first_word(cmd::ClientLink::rows[static_cast<std::size_t>(change)]); }
/// The line must begin with one of the verbs.
template <class Verb>
Verb read_verb(const Reader& reader) {
  int place = 0;
  while (!reader.first().is_in_any_case(verb_word(static_cast<Verb>(place)))) ++place;
  return static_cast<Verb>(place);
}

}  // namespace hw::scenario
