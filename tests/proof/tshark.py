"""Wireshark's dissector reads the bytes that real clients exchanged with Highwater, and must find in them what the clients found."""

import collections
import datetime
import os
import re
import subprocess
from xml.etree import ElementTree

import capture
import traffic
from spin import WORK

Message = collections.namedtuple("Message", "api version is_answer connection correlation node")

LIBRDKAFKA_NAMES = {"Offsets": "ListOffsets", "ApiVersions": "ApiVersion"}
ENDS_EARLY = "Dissected message does not end at the pdu length offset"
ASPECTS = {
    "answers": "API, version, size and correlation id of each answer",
    "errors": "error codes",
    "produced": "records that were written, and their offsets",
    "fetched": "records that were read",
    "codecs": "codecs",
    "leaders": "leaders, replicas and ISRs, before and after a stop",
    "ends": "first and last offsets",
    "committed": "offsets of a group",
}


def field(node, name, form="show"):
    return node.find(f"field[@name='kafka.{name}']").get(form)


def number(node, name):
    return int(field(node, name))


def having(node, name):
    return node.findall(f".//field[@name='kafka.{name}']/..")


def every(node, name):
    return [found.get("show") for found in node.iterfind(f".//field[@name='{name}']")]


def dissect(name, ports, chunks):
    """The messages, and the warnings that stand outside of any."""
    path = WORK / f"{name}.pcap"
    capture.write_pcap(path, chunks)
    words = ["tshark", "-n", "-r", str(path), "-T", "pdml", "-d", f"tcp.port=={min(ports)}-{max(ports)},kafka"]
    done = subprocess.run(words, capture_output=True, timeout=300, check=True, env=os.environ | {"TZ": "UTC", "WIRESHARK_CONFIG_DIR": str(WORK)})
    messages, loose = [], []
    for packet in ElementTree.fromstring(done.stdout):
        for node in packet:
            title = re.match(r"Kafka \((\w+) v(\d+) (Request|Response)", node.get("showname", ""))
            if title:
                messages.append(Message(LIBRDKAFKA_NAMES.get(title[1], title[1]), int(title[2]), title[3] == "Response", every(packet, "tcp.stream")[0],
                                        number(node, "correlation_id"), node))
            elif node.get("name") == "kafka" or node.get("name").startswith("_ws."):
                loose.append(f"frame {every(packet, 'frame.number')[0]}: {node.get('showname')}")
    return messages, loose


def exchanges(messages):
    requests = {(m.connection, m.correlation): m for m in messages if not m.is_answer}
    return [(requests[m.connection, m.correlation], m) for m in messages if m.is_answer]


def warnings(message):
    return every(message.node, "_ws.expert.message")


def is_beyond_tshark(request, answer):
    """Where the dissector of Wireshark 4.0 is at fault, or too old."""
    if any(text.startswith("Unsupported") for text in warnings(request)):
        return True
    if warnings(answer) != [ENDS_EARLY]:
        return False
    # It takes the length of a field of bytes for 16 bits, and so fails on librdkafka's request as well.
    if answer.api in ("JoinGroup", "SyncGroup"):
        return ENDS_EARLY in warnings(request)
    # It does not expect the throttle time, which this answer has since version 1.
    return (answer.api, answer.version) == ("DeleteTopics", 1) and not every(answer.node, "kafka.throttle_time")


def complaints(messages, loose):
    # The list of versions that a broker serves has some that tshark has not heard of.
    return loose + [f"{answer.api} v{answer.version}: {text}" for request, answer in exchanges(messages) if not is_beyond_tshark(request, answer)
                    for text in warnings(answer) if not (answer.api == "ApiVersion" and re.match("Unsupported|Unknown", text))]


def partitions(node):
    return {(field(topic, "topic_name"), number(part, "partition_id")): part for topic in having(node, "topic_name") for part in having(topic, "partition_id")}


def batches(part):
    return [batch for batch in having(part, "batch_codec") if field(batch, "batch_control_batch") in ("0", "False")]


def records(part, base=0):
    for batch in batches(part):
        for record in having(batch, "message_value"):
            time = datetime.datetime.strptime(field(record, "message_timestamp")[:-len("000 UTC")], "%b %d, %Y %H:%M:%S.%f")
            texts = field(record, "message_key", "value"), field(record, "message_value", "value"), field(having(record, "header_value")[0], "header_value", "value")
            yield base + number(record, "offset"), (time - datetime.datetime(1970, 1, 1)) // datetime.timedelta(milliseconds=1), *map(bytes.fromhex, texts)


def account(messages):
    """What the clients should have seen, by the dissector."""
    seen = traffic.Seen()
    for request, answer in exchanges(messages):
        client, api = field(request.node, "client_id"), answer.api
        # librdkafka counts the bytes behind the correlation id.
        seen.answers.add((client, api, answer.version, number(answer.node, "len") - 4, answer.correlation))
        if api in ("Produce", "CreateTopics", "CreatePartitions") and client != "transactor":  # that one may be told to try again, and does not say so
            seen.errors |= {(api, field(topic, "topic_name"), int(code)) for topic in having(answer.node, "topic_name")
                            for code in every(topic, "kafka.error") if code != "0"}
        for place, part in partitions(answer.node).items():
            if api == "Produce" and not number(part, "error"):
                seen.produced |= {(*place, *record) for record in records(partitions(request.node)[place], number(part, "offset"))}
            elif api == "Fetch":
                seen.fetched |= {(*place, *record) for record in records(part)}
                seen.codecs |= {(place[0], number(batch, "batch_codec")) for batch in batches(part)}
            elif api == "Metadata" and client.startswith("look") and place[0] in traffic.CODECS:
                seen.leaders.add((client, *place, number(part, "leader_id"), *(tuple(map(int, every(part, f"kafka.{ids}_id"))) for ids in ("replica", "isr"))))
            elif api in ("ListOffsets", "OffsetFetch") and client == "asker":
                (seen.ends if api == "ListOffsets" else seen.committed).add((*place, number(part, "offset")))
    return seen


def differences(aspect, clients, dissector):
    ours, theirs = getattr(clients, aspect), getattr(dissector, aspect)
    # A client that ends does not read its last answers.
    return ours - theirs if aspect == "answers" else ours ^ theirs


def doctored(chunks, old, new):
    changed = [(*label, data if label[2] else data.replace(old, new)) for *label, data in chunks]
    assert changed != chunks, f"no answer has {old}"
    return changed


def run(suite, _deep):
    theirs = None
    with suite.case("traffic is recorded and dissected"):
        ports, chunks, ours = traffic.record()
        messages, loose = dissect("traffic", ports, chunks)
        theirs = account(messages)
    if not theirs:
        return
    with suite.case("no answer is malformed"):
        beyond = sorted({f"{answer.api} v{answer.version}" for request, answer in exchanges(messages) if is_beyond_tshark(request, answer)})
        print(f"    {len(messages)} messages of {len({m.api for m in messages})} APIs; beyond this tshark: {', '.join(beyond) or 'none'}")
        assert not complaints(messages, loose), complaints(messages, loose)
    for aspect, what in ASPECTS.items():
        with suite.case(f"both see the same {what} ({len(getattr(ours, aspect))})"):
            assert getattr(ours, aspect), "the clients saw none"
            assert not differences(aspect, ours, theirs), "only one saw:\n" + "\n".join(str(x)[:200] for x in sorted(differences(aspect, ours, theirs)))
    with suite.case("control: a changed value and a changed error code are noticed"):
        refusal = b"small\0\0\0\1\0\0\0\0\0"
        changed = doctored(doctored(chunks, b"in a transaction", b"in a transactioN"), refusal + b"\x0a", refusal + b"\x02")
        wrong = account(dissect("changed", ports, changed)[0])
        assert {aspect for aspect in ASPECTS if differences(aspect, ours, wrong)} == {"fetched", "errors"}
    for count in (0, 9):
        with suite.case(f"control: an answer that announces {count} partitions and has one is malformed"):
            assert complaints(*dissect("malformed", ports, doctored(chunks, b"small\0\0\0\1\0\0\0\0\0\x0a", b"small\0\0\0%c\0\0\0\0\0\x0a" % count)))
