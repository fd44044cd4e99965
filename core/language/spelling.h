// Accepts other spellings of settings: keys and enumerated values in any case, and sizes with a unit. Any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/api/broker_faults.h"
#include "core/language/lexer.h"

namespace hw::scenario {

/// The key in lowercase if that is a known option or setting, and otherwise unchanged.
std::string canonical_key(std::string_view key);

/// The value as Kafka expects it: `all` for `ALL`, 1048576 for 1MB. Names and unknown values stay unchanged.
std::string canonical_value(std::string_view key, std::string_view value);

/// "1MB", "1 MB/s" or a plain number. Throws ParseFault.
ByteCount read_size(std::string_view text, std::string_view what);

/// Applies both to each setting without quotes, and joins a value with a unit that follows it, as in `limit=10 s`.
std::vector<Word> with_canonical_settings(std::vector<Word> words);

}  // namespace hw::scenario
