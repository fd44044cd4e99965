#include "core/remote/scram.h"

#include <charconv>

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include "core/base/strings.h"
#include "core/base/words.h"

namespace hw::remote {
namespace {

constexpr std::int32_t kIterationsLeast = 4096, kIterationsMost = 1'000'000;

const EVP_MD* digest_of(ScramHash hash) { return hash == ScramHash::sha256 ? EVP_sha256() : EVP_sha512(); }
const unsigned char* bytes_of(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }

std::string hash_of(ScramHash hash, std::string_view text) {
  std::string out(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  EVP_Digest(text.data(), text.size(), reinterpret_cast<unsigned char*>(out.data()), &size, digest_of(hash), nullptr);
  out.resize(size);
  return out;
}

std::string mixed(std::string_view a, std::string_view b) {
  std::string out(a);
  for (std::size_t i = 0; i < out.size() && i < b.size(); ++i) out[i] = static_cast<char>(out[i] ^ b[i]);
  return out;
}

std::string client_key_of(ScramHash hash, const std::string& password, const std::string& salt, std::int32_t iterations, std::string& salted) {
  salted.assign(static_cast<std::size_t>(EVP_MD_get_size(digest_of(hash))), '\0');
  PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()), bytes_of(salt), static_cast<int>(salt.size()), iterations, digest_of(hash),
                    static_cast<int>(salted.size()), reinterpret_cast<unsigned char*>(salted.data()));
  return scram_signature(hash, salted, "Client Key");
}

/// The value of "r=..." in "r=...,s=...,i=..."; empty where there is none.
std::string_view attribute(std::string_view message, char name) {
  for (const std::string_view one : split_at(message, ','))
    if (one.size() >= 2 && one[0] == name && one[1] == '=') return one.substr(2);
  return {};
}

Error odd(Text text) { return {ErrorCode::SASL_AUTHENTICATION_FAILED, std::move(text)}; }

}  // namespace

std::string_view name_of(ScramHash hash) { return hash == ScramHash::sha256 ? "SCRAM-SHA-256" : "SCRAM-SHA-512"; }

std::string scram_signature(ScramHash hash, const std::string& key, std::string_view auth_message) {
  std::string out(EVP_MAX_MD_SIZE, '\0');
  unsigned size = 0;
  HMAC(digest_of(hash), key.data(), static_cast<int>(key.size()), bytes_of(auth_message), auth_message.size(), reinterpret_cast<unsigned char*>(out.data()), &size);
  out.resize(size);
  return out;
}

ScramSecret scram_secret(ScramHash hash, const std::string& password, const std::string& salt, std::int32_t iterations) {
  std::string salted;
  const std::string client_key = client_key_of(hash, password, salt, iterations, salted);
  return {salt, hash_of(hash, client_key), scram_signature(hash, salted, "Server Key"), iterations};
}

bool scram_proves(ScramHash hash, const ScramSecret& secret, std::string_view auth_message, std::string_view proof) {
  const std::string key = hash_of(hash, mixed(proof, scram_signature(hash, secret.stored_key, auth_message)));
  return key.size() == secret.stored_key.size() && CRYPTO_memcmp(key.data(), secret.stored_key.data(), key.size()) == 0;
}

std::string to_base64(std::string_view bytes) {
  std::string out((bytes.size() + 2) / 3 * 4 + 1, '\0');
  out.resize(static_cast<std::size_t>(EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()), bytes_of(bytes), static_cast<int>(bytes.size()))));
  return out;
}

Result<std::string> from_base64(std::string_view text) {
  std::string out(text.size() / 4 * 3 + 1, '\0');
  const int size = text.size() % 4 != 0 ? -1 : EVP_DecodeBlock(reinterpret_cast<unsigned char*>(out.data()), bytes_of(text), static_cast<int>(text.size()));
  if (size < 0) return odd("sasl.scram.invalid_base64"_msg);
  const auto padding = text.ends_with("==") ? 2 : text.ends_with("=") ? 1 : 0;
  out.resize(static_cast<std::size_t>(size - padding));
  return out;
}

ScramClient::ScramClient(ScramHash hash, const std::string& user, std::string password, std::string nonce)
    : hash_(hash), password_(std::move(password)), nonce_(std::move(nonce)), bare_("n=") {
  for (const char c : user) bare_ += c == ',' ? "=2C" : c == '=' ? "=3D" : std::string(1, c);
  bare_ += ",r=" + nonce_;
}

std::string ScramClient::first() const { return "n,," + bare_; }

Result<std::string> ScramClient::final(const std::string& server_first) {
  const std::string_view nonce = attribute(server_first, 'r'), rounds = attribute(server_first, 'i');
  const Result<std::string> salt = from_base64(attribute(server_first, 's'));
  std::int32_t iterations = 0;
  std::from_chars(rounds.data(), rounds.data() + rounds.size(), iterations);
  if (!salt.ok() || salt.value().empty() || !nonce.starts_with(nonce_) || nonce.size() == nonce_.size())
    return odd("sasl.scram.invalid_server_message"_msg);
  if (iterations < kIterationsLeast || iterations > kIterationsMost) return odd("sasl.scram.unsafe_iterations"_msg);
  std::string salted;
  const std::string client_key = client_key_of(hash_, password_, salt.value(), iterations, salted);
  std::string out = "c=biws,r=" + std::string(nonce);  // "n,,": no channel binding
  const std::string signed_text = bare_ + "," + server_first + "," + out;
  server_signature_ = scram_signature(hash_, scram_signature(hash_, salted, "Server Key"), signed_text);
  return out + ",p=" + to_base64(mixed(client_key, scram_signature(hash_, hash_of(hash_, client_key), signed_text)));
}

Status ScramClient::check(const std::string& server_final) const {
  const Result<std::string> told = from_base64(attribute(server_final, 'v'));
  if (!told.ok() || told.value() != server_signature_) return odd("sasl.scram.server_not_verified"_msg);
  return Done{};
}

}  // namespace hw::remote
