#include "core/base/decode.h"

#include <gtest/gtest.h>

namespace hw {
namespace decode_test {

using namespace std::string_literals;

std::string in_pieces(std::string_view bytes, std::size_t size, TextFormat format) {
  TextDecoder decoder(format);
  std::string out;
  for (std::size_t at = 0; at < bytes.size(); at += size) decoder.decode(bytes.substr(at, size), false, out);
  decoder.decode({}, true, out);
  return out;
}

TEST(TextDecoder, AMarkSelectsTheEncodingHoweverTheBytesArrive) {
  std::string text;
  for (int i = 0; i < 2000; ++i) text += "\u5317\u4EAC\u0A0D\u4E0A\u6D77\U0001F600\n";
  const std::vector<FileEncoding> encodings = {{"UTF-8", ""},
                                               {"UTF-8", "\xEF\xBB\xBF"},
                                               {"UTF-16LE", "\xFF\xFE"},
                                               {"UTF-16BE", "\xFE\xFF"},
                                               {"UTF-32LE", "\xFF\xFE\0\0"s},
                                               {"UTF-32BE", "\0\0\xFE\xFF"s}};
  for (const FileEncoding& encoding : encodings) {
    for (const std::size_t size : {1, 2, 3, 5, 4097, 1 << 20})
      EXPECT_TRUE(in_pieces(encode_text(text, encoding), size, TextFormat::strict) == text) << encoding.name << ", " << size;
  }
}

TEST(TextDecoder, TheFormatDecidesWhatBecomesOfInvalidBytes) {
  for (const std::size_t size : {1, 100}) {
    EXPECT_EQ(in_pieces("z\xFCrich \xE5\x8C", size, TextFormat::strict), "z\0rich \0"s);
    EXPECT_EQ(in_pieces("z\xFCrich \xE5\x8C", size, TextFormat::log), "z\uFFFDrich \uFFFD");
    EXPECT_EQ(in_pieces("z\xFCrich", size, TextFormat::java_properties), "z\u00FCrich");
    EXPECT_EQ(in_pieces("\xFF\xFEx\0\0\xD8y\0z"s, size, TextFormat::strict), "x\0y\0"s);
  }
}

TEST(TextDecoder, AShortLineDoesNotWaitForMoreBytes) {
  std::string out;
  TextDecoder().decode("?\n", false, out);
  EXPECT_EQ(out, "?\n");
}

TEST(TextDecoder, TheMarkOfUtf7IsText) { EXPECT_EQ(decode_text("+/v8 a+b").value(), "+/v8 a+b"); }

TEST(DecodeText, AnErrorCountsLinesAsAnEditorDoes) {
  EXPECT_TRUE(decode_text("a\r\nb\rc\r\r\n\xFF").error().text.english().starts_with("line 4: "));
}

}  // namespace decode_test
}  // namespace hw
