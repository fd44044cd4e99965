"""Records clients' traffic without the right to capture: brokers advertise another loopback address, where a relay listens on their ports."""

import contextlib
import select
import socket
import struct
import threading

ADDRESS = "127.0.0.2"
SEGMENT = 16000


class Relay:
    """`chunks`: (number of the connection, broker's port, whether the client sent it, bytes), as they were read. It knows nothing of Kafka."""

    def __init__(self, ports):
        self.chunks = []
        self._listeners = [socket.create_server((ADDRESS, port)) for port in ports]
        self._ends = {}
        self._connections = 0
        self._closing = False
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def _run(self):
        while not self._closing:
            for ready in select.select([*self._listeners, *self._ends], [], [], 0.05)[0]:
                if ready in self._listeners:
                    self._accept(ready)
                elif ready in self._ends:
                    self._pass_on(ready)

    def _accept(self, listener):
        client, port = listener.accept()[0], listener.getsockname()[1]
        try:
            broker = socket.create_connection(("127.0.0.1", port))
        except OSError:
            client.close()
            return
        self._connections += 1
        self._ends[client] = broker, (self._connections, port, True)
        self._ends[broker] = client, (self._connections, port, False)

    def _pass_on(self, source):
        target, label = self._ends[source]
        with contextlib.suppress(OSError):
            if data := source.recv(SEGMENT):
                self.chunks.append((*label, data))
                target.sendall(data)
                return
        for end in (source, target):
            del self._ends[end]
            end.close()

    def close(self):
        self._closing = True
        self._thread.join()
        for end in (*self._listeners, *self._ends):
            end.close()


def write_pcap(path, chunks):
    """The bytes are the real ones; the headers of IP and TCP around them are made up."""
    raw_ip, push_and_ack = 101, 0x18
    out = [struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 65535, raw_ip)]
    sent = {}
    for number, (connection, port, from_client, data) in enumerate(chunks):
        ports = (40000 + connection, port) if from_client else (port, 40000 + connection)
        tcp = struct.pack(">HHIIBBHHH", *ports, sent.get(ports, 1), sent.get(ports[::-1], 1), 5 << 4, push_and_ack, 65535, 0, 0)
        sent[ports] = sent.get(ports, 1) + len(data)
        size = 40 + len(data)
        ip = struct.pack(">BBHHHBBH", 0x45, 0, size, 0, 0, 64, socket.IPPROTO_TCP, 0) + socket.inet_aton(ADDRESS) * 2
        out += [struct.pack("<IIII", number // 1000, number % 1000 * 1000, size, size), ip, tcp, data]
    path.write_bytes(b"".join(out))
