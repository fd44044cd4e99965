"""Kafka's protocol spoken by hand: any request in any version, put together from the schema, and its whole answer as a dict."""

import gzip
import pathlib
import socket
import struct
import sys
import time
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "core" / "protocol" / "schema"))
import schema  # noqa: E402  pylint: disable=wrong-import-position,import-error

APIS = {api.name: api for family in schema.read_all() for api in family.apis}
NUMBERS = {"bool": ">?", "int8": ">b", "int16": ">h", "uint16": ">H", "int32": ">i", "int64": ">q"}
NO_ID = str(uuid.UUID(int=0))
GZIP = 1
# Structs that are null where nobody sets them. Others are sent with nothing filled in, as they were when answers were recorded.
NULL = ("Topology", "UserEndpoint")


def within(versions, version):
    return versions[0] <= version <= versions[1]


def default(field):
    """What a field holds that nobody set."""
    if field.default == "null":
        return None
    if field.array:
        return []
    if field.type in NUMBERS:
        return field.default == "true" if field.type == "bool" else int(field.default or 0)
    return {"string": field.default, "uuid": NO_ID}.get(field.type, b"")


def uvarint(value):
    out = bytearray()
    while value > 127:
        out.append(value & 127 | 128)
        value >>= 7
    return bytes(out + bytes([value]))


def varint(value):
    return uvarint((value << 1) ^ (value >> 63) if value < 0 else value << 1)


class Writer:
    def __init__(self, message, version):
        self.message, self.version, self.flexible = message, version, within(message.flexible, version)

    def length(self, value, classic, compact):
        if compact:
            return uvarint(0 if value is None else len(value) + 1)
        return struct.pack(classic, -1 if value is None else len(value))

    def one(self, field, value, compact):
        if field.is_struct:
            return self.fields(field.fields if field.fields is not None else self.message.structs[field.type], value)
        if field.type in NUMBERS:
            return struct.pack(NUMBERS[field.type], value & 0xFFFF if field.type == "uint16" else value)
        if field.type == "uuid":
            return uuid.UUID(value).bytes
        data = value.encode() if isinstance(value, str) else value
        return self.length(data, ">h" if field.type == "string" else ">i", compact) + (data or b"")

    def field(self, field, value):
        compact = self.flexible and not field.classic
        if field.array:
            return self.length(value, ">i", compact) + b"".join(self.one(field, item, compact) for item in value or ())
        if field.is_struct and field.nullable:
            return b"\xff" if value is None else b"\x01" + self.one(field, value, compact)
        return self.one(field, value, compact)

    def fields(self, fields, values):
        unknown = set(values) - {field.name for field in fields}
        assert not unknown, f"{self.message.name} has no {unknown}"
        out, tagged = b"", []
        for field in fields:
            if not within(field.versions, self.version):
                continue
            if field.tag < 0:
                out += self.field(field, values.get(field.name, default(field) if not field.is_struct or field.array or field.name in NULL else {}))
            elif field.name in values:
                data = self.field(field, values[field.name])
                tagged.append((field.tag, uvarint(field.tag) + uvarint(len(data)) + data))
        if self.flexible:
            out += uvarint(len(tagged)) + b"".join(data for _, data in sorted(tagged))
        return out


class Reader:
    def __init__(self, message, version, data):
        self.message, self.version, self.data, self.at = message, version, data, 0
        self.flexible = within(message.flexible, version)

    def take(self, count):
        assert self.at + count <= len(self.data), f"{self.message.name} ends too early"
        self.at += count
        return self.data[self.at - count:self.at]

    def number(self, form):
        return struct.unpack(form, self.take(struct.calcsize(form)))[0]

    def uvarint(self):
        value = shift = 0
        while True:
            byte = self.take(1)[0]
            value |= (byte & 127) << shift
            shift += 7
            if byte < 128:
                return value

    def one(self, field, compact):
        if field.is_struct:
            return self.fields(field.fields if field.fields is not None else self.message.structs[field.type])
        if field.type in NUMBERS:
            return self.number(NUMBERS[field.type])
        if field.type == "uuid":
            return str(uuid.UUID(bytes=self.take(16)))
        length = self.uvarint() - 1 if compact else self.number(">h" if field.type == "string" else ">i")
        if length < 0:
            return None
        return self.take(length).decode() if field.type == "string" else self.take(length)

    def field(self, field):
        compact = self.flexible and not field.classic
        if field.array:
            count = self.uvarint() - 1 if compact else self.number(">i")
            return None if count < 0 else [self.one(field, compact) for _ in range(count)]
        if field.is_struct and field.nullable and self.number(">b") < 0:
            return None
        return self.one(field, compact)

    def fields(self, fields):
        here = [field for field in fields if within(field.versions, self.version)]
        out = {field.name: self.field(field) for field in here if field.tag < 0}
        if self.flexible:
            tagged = {field.tag: field for field in here if field.tag >= 0}
            for _ in range(self.uvarint()):
                tag, size = self.uvarint(), self.uvarint()
                end = self.at + size
                out[tagged[tag].name if tag in tagged else f"tag {tag}"] = self.field(tagged[tag]) if tag in tagged else self.take(size)
                assert self.at == end, f"{self.message.name}: tag {tag} has another length"
        return out


def decode(message, version, data):
    reader = Reader(message, version, data)
    out = reader.fields(message.fields)
    if reader.at != len(data):
        out["bytes after the last field"] = len(data) - reader.at
    return out


class Closed(Exception):
    """The broker ended the connection instead of answering."""


class Connection:
    """One request at a time, to one broker."""

    def __init__(self, port, client_id="asker", seconds=20):
        self.client_id, self.correlation = client_id, 0
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=seconds)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def close(self):
        self.socket.close()

    def exactly(self, count):
        data = b""
        while len(data) < count:
            try:
                piece = self.socket.recv(count - len(data))
            except ConnectionResetError:
                piece = b""
            if not piece:
                raise Closed("the connection was closed")
            data += piece
        return data

    def send(self, name, version, values):
        api = APIS[name]
        self.correlation += 1
        client_id = self.client_id.encode()
        header = struct.pack(">hhih", api.key, version, self.correlation, len(client_id)) + client_id
        if within(api.flexible, version):
            header += b"\0"
        frame = header + Writer(api.request, version).fields(api.request.fields, values)
        self.socket.sendall(struct.pack(">i", len(frame)) + frame)

    def receive(self, name, version):
        api = APIS[name]
        data = self.exactly(struct.unpack(">i", self.exactly(4))[0])
        assert struct.unpack(">i", data[:4])[0] == self.correlation, "the answer belongs to another request"
        flexible = within(api.flexible, version) and name != "ApiVersions"
        return decode(api.response, version, data[5 if flexible else 4:])

    def ask(self, name, version, values):
        self.send(name, version, values)
        return self.receive(name, version)


TABLE = []
for number in range(256):
    for _ in range(8):
        number = number >> 1 ^ (0x82F63B78 if number & 1 else 0)
    TABLE.append(number)


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc = TABLE[(crc ^ byte) & 255] ^ crc >> 8
    return crc ^ 0xFFFFFFFF


def batch(records, time_ms=None, producer=(-1, -1, -1), attributes=0):
    """A record batch of (key, value) with bytes or None; producer: id, epoch, first sequence. Attributes GZIP packs the records."""
    time_ms = int(time.time() * 1000) if time_ms is None else time_ms
    body = b""
    for i, (key, value) in enumerate(records):
        record = b"\0" + varint(0) + varint(i)
        for part in (key, value):
            record += varint(-1) if part is None else varint(len(part)) + part
        record += varint(0)
        body += varint(len(record)) + record
    if attributes == GZIP:
        body = gzip.compress(body, mtime=0)
    checked = struct.pack(">hiqqqhii", attributes, len(records) - 1, time_ms, time_ms, *producer, len(records)) + body
    rest = struct.pack(">ibI", 0, 2, crc32c(checked)) + checked
    return struct.pack(">qi", 0, len(rest)) + rest


def records_of(data):
    """(key, value, headers) of each record in batches that are not packed."""
    at = 0

    def number():
        nonlocal at
        value = shift = 0
        while True:
            value, shift, at = value | (data[at] & 127) << shift, shift + 7, at + 1
            if data[at - 1] < 128:
                return value >> 1 ^ -(value & 1)

    def field():
        nonlocal at
        size = number()
        at += max(size, 0)
        return None if size < 0 else data[at - size:at]

    out = []
    while at < len(data):
        count, = struct.unpack(">i", data[at + 57:at + 61])
        at += 61
        for _ in range(count):
            for _ in ("length", "attributes", "timestamp", "offset"):
                number()
            out.append((field(), field(), [(field(), field()) for _ in range(number())]))
    return out


def batches(data):
    """What stands in record batches, but for producer ids and checksums."""
    out, at = [], 0
    while at + 61 <= len(data):
        base, length, epoch, magic, _, attributes, last, _, newest, _, producer_epoch, sequence, count = struct.unpack(
            ">qiibIhiqqqhii", data[at:at + 61])
        end = at + 12 + length
        if end > len(data):
            break
        records = data[at + 61:end]
        out.append(
    f"[{base}-{base + last} leader epoch {epoch} magic {magic} attributes {attributes} newest {newest} producer epoch {producer_epoch} "
    f"sequence {sequence} count {count}: {records.hex() if len(records) < 100 else f'{len(records)} bytes'}]")
        at = end
    return " ".join(out) + (f" and {len(data) - at} bytes" if at < len(data) else "")
