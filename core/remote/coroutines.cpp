#include "core/remote/coroutines.h"

namespace hw::remote {

void spawn(const boost::asio::any_io_executor& on, boost::asio::awaitable<void> what) {
  boost::asio::co_spawn(on, std::move(what), [](const std::exception_ptr& fault) {
    if (fault) std::rethrow_exception(fault);
  });
}

boost::asio::awaitable<void> pause(Duration span) {
  boost::asio::steady_timer timer(co_await boost::asio::this_coro::executor, std::chrono::microseconds(span.us));
  co_await timer.async_wait(kAwait);
}

}  // namespace hw::remote
