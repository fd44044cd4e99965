#include "core/remote/properties.h"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>

#include <fmt/format.h>
#include <openssl/bio.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>

#include "core/base/words.h"

namespace hw::remote {
namespace {

constexpr std::size_t kLargestFile = 16 << 20;

Error wrong(Text text) { return {ErrorCode::INVALID_CONFIG, std::move(text)}; }

/// One value with its escapes taken away: \n, \t, \u00e9, and \ before any other sign.
std::string unescaped(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\' || i + 1 == text.size()) {
      out += text[i];
      continue;
    }
    const char c = text[++i];
    if (c == 'u' && i + 4 < text.size() + 0 && text.substr(i + 1, 4).find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos) {
      const auto code = static_cast<std::uint32_t>(std::stoul(std::string(text.substr(i + 1, 4)), nullptr, 16));
      if (code < 0x80) out += static_cast<char>(code);
      else if (code < 0x800) out += {static_cast<char>(0xC0 | code >> 6), static_cast<char>(0x80 | (code & 0x3F))};
      else out += {static_cast<char>(0xE0 | code >> 12), static_cast<char>(0x80 | (code >> 6 & 0x3F)), static_cast<char>(0x80 | (code & 0x3F))};
      i += 4;
    } else {
      out += c == 'n' ? '\n' : c == 't' ? '\t' : c == 'r' ? '\r' : c == 'f' ? '\f' : c;
    }
  }
  return out;
}

/// Whether a line goes on: it ends with an odd number of backslashes.
bool goes_on(std::string_view line) {
  std::size_t count = 0;
  while (count < line.size() && line[line.size() - 1 - count] == '\\') ++count;
  return count % 2 == 1;
}

Result<std::string> whole_file(const std::string& key, const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) return wrong(Text::of("attach.config.file_unreadable"_msg, key, path, std::strerror(errno)));
  std::ostringstream text;
  text << file.rdbuf();
  if (text.str().size() > kLargestFile) return wrong(Text::of("attach.config.file_too_large"_msg, key, path));
  return text.str();
}

template <class Thing, int (*write)(BIO*, const Thing*)>
std::string pem_of(const Thing* thing) {
  BIO* bio = BIO_new(BIO_s_mem());
  write(bio, thing);
  char* data = nullptr;
  const long size = BIO_get_mem_data(bio, &data);
  std::string out(data, static_cast<std::size_t>(size));
  BIO_free(bio);
  return out;
}
int write_certificate(BIO* bio, const X509* certificate) { return PEM_write_bio_X509(bio, certificate); }
int write_key(BIO* bio, const EVP_PKEY* key) { return PEM_write_bio_PKCS8PrivateKey(bio, key, nullptr, nullptr, 0, nullptr, nullptr); }

/// A store as Java has them: certificates, and a key with its own.
struct Store {
  std::string certificates, own, key;
};

Result<Store> read_store(const std::string& key, const std::string& bytes, const std::string& password) {
  if (bytes.find("-----BEGIN") != std::string::npos) return Store{bytes, bytes, bytes};
  if (bytes.starts_with("\xFE\xED\xFE\xED"))
    return wrong(Text::of("attach.config.jks_unsupported"_msg, key));
  const auto* at = reinterpret_cast<const unsigned char*>(bytes.data());
  PKCS12* box = d2i_PKCS12(nullptr, &at, static_cast<long>(bytes.size()));
  if (box == nullptr) return wrong(Text::of("attach.config.unknown_store_format"_msg, key));
  EVP_PKEY* private_key = nullptr;
  X509* own = nullptr;
  STACK_OF(X509)* others = nullptr;
  const int fine = PKCS12_parse(box, password.c_str(), &private_key, &own, &others);
  PKCS12_free(box);
  if (fine != 1) return wrong(Text::of("attach.config.wrong_store_password"_msg, key));
  Store out;
  if (own != nullptr) out.own = pem_of<X509, write_certificate>(own);
  for (int i = 0; others != nullptr && i < sk_X509_num(others); ++i) out.certificates += pem_of<X509, write_certificate>(sk_X509_value(others, i));
  out.own += out.certificates;
  if (private_key != nullptr) out.key = pem_of<EVP_PKEY, write_key>(private_key);
  EVP_PKEY_free(private_key);
  X509_free(own);
  sk_X509_pop_free(others, X509_free);
  return out;
}

class Reader {
 public:
  explicit Reader(const std::map<std::string, std::string>& values) : values_(values) {}

  Result<ClientProperties> read() {
    ClientProperties out{get("bootstrap.servers"), nullptr};
    const std::string protocol = get("security.protocol", "PLAINTEXT");
    auto security = std::make_shared<Security>();
    if (protocol != "PLAINTEXT" && protocol != "SSL" && protocol != "SASL_PLAINTEXT" && protocol != "SASL_SSL")
      return wrong(Text::of("attach.config.invalid_security_protocol"_msg, protocol));
    if (protocol.ends_with("SSL")) {
      Result<Tls> tls = read_tls();
      if (!tls.ok()) return tls.error();
      security->tls = std::move(tls.value());
    }
    if (protocol.starts_with("SASL")) {
      Result<Login> login = read_login();
      if (!login.ok()) return login.error();
      security->login = std::move(login.value());
    }
    out.security = std::move(security);
    return out;
  }

 private:
  std::string get(const std::string& key, const std::string& otherwise = {}) const {
    const auto found = values_.find(key);
    return found == values_.end() ? otherwise : found->second;
  }

  Result<Tls> read_tls() {
    Tls out;
    out.check_host = !get("ssl.endpoint.identification.algorithm", "https").empty();
    out.trusted = get("ssl.truststore.certificates");
    if (const std::string path = get("ssl.truststore.location"); out.trusted.empty() && !path.empty()) {
      const Result<Store> store = load("ssl.truststore.location", path, get("ssl.truststore.password"));
      if (!store.ok()) return store.error();
      out.trusted = store.value().certificates;
      if (out.trusted.empty()) return wrong(Text::of("attach.config.no_certificate"_msg, "ssl.truststore.location", path));
    }
    out.certificate = get("ssl.keystore.certificate.chain");
    out.key = get("ssl.keystore.key");
    out.key_password = get("ssl.key.password");
    if (const std::string path = get("ssl.keystore.location"); out.key.empty() && !path.empty()) {
      const Result<Store> store = load("ssl.keystore.location", path, get("ssl.keystore.password"));
      if (!store.ok()) return store.error();
      out.certificate = store.value().own;
      out.key = store.value().key;
      if (out.key.empty()) return wrong(Text::of("attach.config.no_key"_msg, "ssl.keystore.location", path));
    }
    return out;
  }

  static Result<Store> load(const std::string& key, const std::string& path, const std::string& password) {
    const Result<std::string> bytes = whole_file(key, path);
    return bytes.ok() ? read_store(key, bytes.value(), password) : Result<Store>(bytes.error());
  }

  /// `module required username="alice" password="secret";`
  static std::string jaas_value(const std::string& text, const std::string& name) {
    for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + 1)) {
      std::size_t i = text.find_first_not_of(" \t", at + name.size());
      if ((at > 0 && std::isspace(static_cast<unsigned char>(text[at - 1])) == 0) || i == std::string::npos || text[i] != '=') continue;
      i = text.find_first_not_of(" \t", i + 1);
      if (i == std::string::npos) return {};
      if (text[i] != '"') return text.substr(i, text.find_first_of(" \t;", i) - i);
      std::string out;
      for (++i; i < text.size() && text[i] != '"'; ++i) out += text[i] == '\\' && i + 1 < text.size() ? text[++i] : text[i];
      return out;
    }
    return {};
  }

  Result<Login> read_login() {
    const std::string by = get("sasl.mechanism", "GSSAPI"), jaas = get("sasl.jaas.config");
    Login out;
    if (by == "PLAIN") out.by = Login::By::plain;
    else if (by == "SCRAM-SHA-256") out.by = Login::By::scram_sha256;
    else if (by == "SCRAM-SHA-512") out.by = Login::By::scram_sha512;
    else return wrong(Text::of("attach.config.mechanism_unsupported"_msg, by));
    out.user = jaas_value(jaas, "username");
    out.password = jaas_value(jaas, "password");
    if (out.user.empty()) return wrong("attach.config.no_username"_msg);
    return out;
  }

  const std::map<std::string, std::string>& values_;
};

}  // namespace

std::map<std::string, std::string> read_properties(const std::string& text) {
  std::map<std::string, std::string> out;
  std::istringstream lines(text);
  std::string line, whole;
  const auto take = [&] {
    const std::size_t begin = whole.find_first_not_of(" \t\f");
    if (begin != std::string::npos && whole[begin] != '#' && whole[begin] != '!') {
      std::size_t end = begin;
      while (end < whole.size() && std::strchr("=: \t\f", whole[end]) == nullptr) end += whole[end] == '\\' ? 2 : 1;
      end = std::min(end, whole.size());
      std::size_t value = std::min(whole.find_first_not_of(" \t\f", end), whole.size());
      if (value < whole.size() && (whole[value] == '=' || whole[value] == ':')) value = std::min(whole.find_first_not_of(" \t\f", value + 1), whole.size());
      out[unescaped(std::string_view(whole).substr(begin, end - begin))] = unescaped(std::string_view(whole).substr(value));
    }
    whole.clear();
  };
  while (std::getline(lines, line)) {
    if (line.ends_with('\r')) line.pop_back();
    if (!whole.empty()) line.erase(0, std::min(line.find_first_not_of(" \t\f"), line.size()));
    const std::size_t first = line.find_first_not_of(" \t\f");
    const bool comment = whole.empty() && first != std::string::npos && (line[first] == '#' || line[first] == '!');
    whole += line;
    if (!comment && goes_on(whole)) {
      whole.pop_back();
      if (whole.empty()) whole = " ";  // the next line is a part of this one all the same
      continue;
    }
    take();
  }
  take();
  return out;
}

Text Security::shown() const {
  Text out;
  if (login) {
    const std::string_view by = login->by == Login::By::plain ? "PLAIN" : name_of(login->by == Login::By::scram_sha256 ? ScramHash::sha256 : ScramHash::sha512);
    out = Text::of("sasl.user_and_mechanism"_msg, login->user, by);
  }
  if (!tls) return out;
  return out.empty() ? Text("TLS") : Text::of("sasl.over_tls"_msg, out);
}

Result<ClientProperties> client_properties(const std::map<std::string, std::string>& values) { return Reader(values).read(); }

Result<ClientProperties> load_client_properties(const std::string& path, const std::string& /*token_command*/) {
  if (path.empty()) return ClientProperties{};
  const Result<std::string> text = whole_file("--config", path);
  return text.ok() ? client_properties(read_properties(text.value())) : Result<ClientProperties>(text.error());
}

}  // namespace hw::remote
