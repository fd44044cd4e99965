// The functions of Asio that are not templates. BOOST_ASIO_SEPARATE_COMPILATION leaves them out of all other units.
#include <boost/asio/impl/src.hpp>
#include <boost/asio/ssl/impl/src.hpp>
