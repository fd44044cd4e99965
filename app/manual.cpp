#include "app/manual.h"

#include <map>

#include <fmt/format.h>

namespace hw::app {
namespace {

std::string replaced(const std::string& text, const std::map<char, const char*>& by) {
  std::string out;
  for (const char c : text) out += by.contains(c) ? by.at(c) : std::string(1, c);
  return out;
}

bool is_named(const Manual::Option& option) { return option.name.starts_with("--"); }

/// \& keeps a line that begins with a dot from being a request.
std::string roff(const std::string& text) { return "\\&" + replaced(text, {{'\\', "\\e"}, {'-', "\\-"}, {'\'', "\\(aq"}, {'`', "\\(ga"}, {'\n', "\n\\&"}}); }

std::string man_options(const Manual& command) {
  std::string out;
  for (const Manual::Option& o : command.options) {
    const std::string value = !is_named(o) || !o.has_value ? "" : o.choices.empty() ? " VALUE" : " " + replaced(o.choices, {{' ', "|"}});
    out += fmt::format(".TP\n\\fB{}\\fI{}\\fR\n{}\n", roff(o.name), roff(value), roff(o.about + (o.standard.empty() ? "" : " (default: " + o.standard + ")")));
  }
  return out;
}

std::string man_page(const Manual& program) {
  std::string out = fmt::format(".TH {0} 1 \"\" \"Highwater " HIGHWATER_VERSION "\"\n.ad l\n.nh\n.SH NAME\n{0} \\- {1}\n.SH SYNOPSIS\n.B {0}\n[COMMAND] [OPTION ...] [FILE ...]\n"
                                ".SH DESCRIPTION\n{2}\n.SH OPTIONS\n{3}.SH COMMANDS\n", program.name, program.about, roff(program.more), man_options(program));
  for (const Manual& command : program.commands) {
    out += fmt::format(".SS {}\n{}\n{}", command.name, roff(command.about), man_options(command));
    if (!command.more.empty()) out += ".PP\n" + replaced(roff(command.more), {{'\n', "\n.br\n"}}) + '\n';
  }
  return out + fmt::format(".SH SEE ALSO\nThe guides in /usr/share/doc/{}/docs.\n", roff(program.name));
}

std::string bash_cases(const Manual& command, const std::string& pattern) {
  std::string out, words;
  for (const Manual::Option& o : command.options) {
    if (is_named(o) && o.has_value) out += fmt::format("    {}:{}) words='{}' ;;\n", pattern, o.name, o.choices);
    words += (is_named(o) ? o.name : o.choices) + ' ';
  }
  for (const Manual& below : command.commands) words += below.name + ' ';
  return out + fmt::format("    {}:*) words='{}' ;;\n", pattern, words);
}

std::string bash(const Manual& program) {
  std::string cases;
  for (const Manual& command : program.commands) cases += bash_cases(command, command.name);
  return fmt::format(R"sh(_{0}() {{
  local words command=
  ((COMP_CWORD < 2)) || command=${{COMP_WORDS[1]}}
  case $command:$3 in
{2}  esac
  # Options only behind a dash: where nothing fits, names of files do.
  if [[ $2 == -* ]]; then COMPREPLY=($(compgen -W "$words" -- "$2")); else COMPREPLY=($(compgen -W "$words" -X '-*' -- "$2")); fi
}}
complete -o default -F _{0} {1}
)sh", replaced(program.name, {{'-', "_"}}), program.name, cases + bash_cases(program, "*"));
}

std::string zsh_text(const std::string& text) { return replaced(text, {{'\'', "'\\''"}, {'[', "\\["}, {']', "\\]"}, {':', "\\:"}}); }

std::string zsh_case(const Manual& command, const std::string& begin) {
  std::string out = begin + " _arguments";
  for (const Manual::Option& o : command.options) {
    const std::string value = !o.has_value ? "" : o.choices.empty() ? ":value:_files" : ":value:(" + o.choices + ")";
    out += fmt::format(" \\\n    '*{}{}'", is_named(o) ? o.name + '[' + zsh_text(o.about) + ']' : "", value);
  }
  return out + " ;;\n";
}

std::string zsh(const Manual& program) {
  std::string commands, cases;
  for (const Manual& command : program.commands) {
    commands += fmt::format("  '{}:{}'\n", command.name, zsh_text(command.about));
    cases += zsh_case(command, fmt::format("  <3->:{}) shift words; ((CURRENT--));", command.name));
  }
  return fmt::format("#compdef {}\nlocal -a all=(\n{})\n((CURRENT > 2)) || _describe command all\ncase $CURRENT:$words[2] in\n{}esac\n", program.name, commands,
                     cases + zsh_case(program, "  *)"));
}

std::string fish_lines(const std::string& program, const Manual& command, const std::string& when) {
  const auto line = [&](const std::string& what, const std::string& about) {
    return fmt::format("complete -c {} -n '{}'{} -d '{}'\n", program, when, what, replaced(about, {{'\'', "\\'"}, {'\\', "\\\\"}}));
  };
  std::string out;
  for (const Manual::Option& o : command.options) {
    const std::string value = !o.choices.empty() ? " -x -a '" + o.choices + "'" : o.has_value ? " -r" : "";
    if (is_named(o)) out += line(" -l " + o.name.substr(2) + value, o.about);
    else if (!o.choices.empty()) out += line(value, o.about);
  }
  for (const Manual& below : command.commands) out += line(" -a " + below.name, below.about) + fish_lines(program, below, "__fish_seen_subcommand_from " + below.name);
  return out;
}

}  // namespace

std::string manual_as(const std::string& form, const Manual& program) {
  if (form == "man") return man_page(program);
  return form == "bash" ? bash(program) : form == "zsh" ? zsh(program) : fish_lines(program.name, program, "__fish_use_subcommand");
}

}  // namespace hw::app
