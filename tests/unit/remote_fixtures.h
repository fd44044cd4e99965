// What the tests of core/remote share: a temporary folder, a scripted server on loopback, and a token endpoint.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "core/remote/address.h"
#include "core/remote/properties.h"
#include "core/remote/scram.h"
#include "core/server/tls.h"
#include "core/system/output_file.h"
#include "core/system/system.h"

namespace hw::remote::fixtures {

class Folder {
 public:
  // A backslash would begin an escape in a properties file.
  Folder() : path_(std::filesystem::path(os::make_folder(testing::TempDir() + "hw-remote-").value()).generic_string()) {}
  ~Folder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;

  const std::string& path() const { return path_; }
  /// Returns the path of the file.
  std::string write(const std::string& name, const std::string& content) const {
    EXPECT_TRUE(os::replace_file(path_ + "/" + name, content, os::FileAccess::owner_only).ok());
    return path_ + "/" + name;
  }

 private:
  std::string path_;
};

inline Result<ClientProperties> load(const std::string& text, const std::string& token_command = {}) {
  return load_client_properties(Folder().write("client.properties", text), token_command);
}

template <class T>
std::string error_of(const Result<T>& result) {
  return result.ok() ? "no error" : result.error().text.english();
}

/// A JWT without a signature, which Kafka's default validator accepts.
inline std::string unsigned_jwt(int seconds_left, const std::string& subject = "alice") {
  const auto encode = [](const std::string& json) {
    std::string text = to_base64(json);
    std::erase(text, '=');
    std::replace(text.begin(), text.end(), '+', '-');
    std::replace(text.begin(), text.end(), '/', '_');
    return text;
  };
  const auto now = std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count();
  return encode(R"({"alg":"none"})") + "." +
         encode(fmt::format(R"({{"sub":"{}","iat":{},"exp":{}}})", subject, now - 3600, now + seconds_left)) + ".";
}

/// The server's end of a connection.
struct Peer {
  /// Returns fewer bytes if the connection ends.
  std::string read(std::size_t count) {
    std::string bytes(count, '\0');
    boost::system::error_code error;
    bytes.resize(tls ? boost::asio::read(*tls, boost::asio::buffer(bytes), error)
                     : boost::asio::read(socket, boost::asio::buffer(bytes), error));
    return bytes;
  }
  void write(const std::string& bytes) {
    boost::system::error_code error;
    if (tls) {
      boost::asio::write(*tls, boost::asio::buffer(bytes), error);
    } else {
      boost::asio::write(socket, boost::asio::buffer(bytes), error);
    }
  }

  boost::asio::ip::tcp::socket socket;
  std::optional<boost::asio::ssl::stream<boost::asio::ip::tcp::socket&>> tls;
};

/// Serves one connection at a time on its own thread. Clients must disconnect before it is destroyed.
class Server {
 public:
  using Handler = std::function<void(Server&, Peer&)>;

  explicit Server(Handler handler, const std::optional<server::PortTls>& tls = std::nullopt)
      : handler_(std::move(handler)), context_(tls ? server::tls_context(*tls).value() : nullptr), thread_([this] { serve(); }) {}
  ~Server() {
    stopping_ = true;
    boost::asio::ip::tcp::socket wake(loop_);
    boost::system::error_code ignored;
    wake.connect(endpoint_, ignored);
    thread_.join();
  }
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  Address address() const { return {"127.0.0.1", endpoint_.port()}; }
  void record(std::string entry) {
    const std::lock_guard lock(mutex_);
    log_.push_back(std::move(entry));
  }
  /// What the handler recorded, and "SNI name" for each TLS connection that sent one.
  std::vector<std::string> log() {
    const std::lock_guard lock(mutex_);
    return log_;
  }

 private:
  void serve() {
    for (;;) {
      Peer peer{acceptor_.accept(), std::nullopt};
      if (stopping_) return;
      if (context_) {
        boost::system::error_code error;
        peer.tls.emplace(peer.socket, *context_).handshake(boost::asio::ssl::stream_base::server, error);
        if (error) {
          // Closing with unread data would send a reset, which can overtake the TLS alert.
          std::string rest(1U << 16U, '\0');
          boost::asio::read(peer.socket, boost::asio::buffer(rest), error);
          continue;
        }
        if (const char* name = SSL_get_servername(peer.tls->native_handle(), TLSEXT_NAMETYPE_host_name))
          record(std::string("SNI ") + name);
      }
      handler_(*this, peer);
    }
  }

  boost::asio::io_context loop_;
  boost::asio::ip::tcp::acceptor acceptor_{loop_, {boost::asio::ip::address_v4::loopback(), 0}};
  boost::asio::ip::tcp::endpoint endpoint_ = acceptor_.local_endpoint();
  Handler handler_;
  std::shared_ptr<boost::asio::ssl::context> context_;
  std::atomic<bool> stopping_ = false;
  std::mutex mutex_;
  std::vector<std::string> log_;
  std::thread thread_;
};

inline std::string http_response(int status, const std::string& body) {
  return fmt::format("HTTP/1.1 {} Status\r\nContent-Length: {}\r\n\r\n{}", status, body.size(), body);
}

/// Records each HTTP request and sends what `respond` returns.
inline Server::Handler token_endpoint(std::function<std::string()> respond) {
  return [respond = std::move(respond)](Server& server, Peer& peer) {
    std::string request;
    while (!request.ends_with("\r\n\r\n")) {
      const std::string next = peer.read(1);
      if (next.empty()) return;
      request += next;
    }
    const std::string field = "Content-Length: ";
    request += peer.read(std::stoul(request.substr(request.find(field) + field.size())));
    server.record(request);
    peer.write(respond());
  };
}

}  // namespace hw::remote::fixtures
