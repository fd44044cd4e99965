"""`highwater replay` reads each part of a bundle or an export, or it says which part it could not read and exits with status 2."""

import bz2
import csv
import gzip
import io
import json
import lzma
import shutil
import tarfile
import unittest
import zipfile

from replay_coverage_test import LogCase, created, line, recorded_events, said, start
from replay_test import KRAFT, METADATA, SECRET, history, new_batch, run, texts

LOG = (start(0) + created(10)).encode()


def tar_of(files):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w", format=tarfile.USTAR_FORMAT) as bundle:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            bundle.addfile(entry, io.BytesIO(content))
    return packed.getvalue()


def zip_of(files):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as bundle:
        for name, content in files.items():
            bundle.writestr(name, content)
    return packed.getvalue()


def files_of(folder):
    return {str(path.relative_to(KRAFT)): path.read_bytes() for path in sorted(folder.rglob("*")) if path.is_file()}


def flipped(data, at):
    return data[:at] + bytes([data[at] ^ 1]) + data[at:][1:]


class Bundles(LogCase):
    def assert_whole(self, path):
        whole, replay = self.replay(KRAFT), self.replay(path)
        self.assertEqual((history(replay), texts(replay, "story")), (history(whole), texts(whole, "story")))

    def assert_damage(self, name, content, cause):
        self.assertIn(cause, said(self.replay(self.write(name, content), status=2), "damage"))

    def test_appended_tars(self):
        tars = [tar_of(files_of(node)) for node in sorted(KRAFT.iterdir())]
        self.assert_whole(self.write("a.tar", b"".join(tars)))
        self.assert_whole(self.write("a.tar.gz", b"".join(map(gzip.compress, tars))))

    def test_deep_nesting(self):
        content = tar_of(files_of(KRAFT))
        for _ in range(4):
            content = gzip.compress(zip_of({"inner": content}))
        self.assert_whole(self.write("a.gz", content))
        for _ in range(4):
            content = zip_of({"inner": content})
        self.assert_damage("a.zip", zip_of({"a.log": LOG, "inner": content}), "more than 12 levels")

    def test_a_damaged_tar_header(self):
        bundle = tar_of({"a.log": LOG, "b.log": LOG, "c.log": LOG})
        for name in (b"a.log", b"b.log"):
            self.assert_damage("a.tar", flipped(bundle, bundle.index(name)), "a header of the bundle is damaged")

    def test_a_bad_gzip_checksum_at_any_level(self):
        log, bundle = (flipped(gzip.compress(content), -6) for content in (LOG, tar_of({"a.log": LOG})))
        for content in (log, bundle, zip_of({"a.log.gz": log}), tar_of({"a.tar.gz": bundle})):
            self.assert_damage("bundle", content, "incorrect data check")

    def test_text_after_a_gzip_stream(self):
        self.assert_damage("a.log.gz", gzip.compress(LOG) + LOG, "other data follows the gzip stream")

    def test_an_empty_compressed_log_is_no_damage(self):
        empty = {"a.gz": gzip.compress(b""), "b.bz2": bz2.compress(b"", 1), "c.xz": lzma.compress(b""), "d.zip": zip_of({})}
        self.replay(self.write("a.zip", zip_of({"a.log": LOG, **empty})))
        self.replay(self.write("a.log", LOG), *self.write_logs(empty))

    def test_every_level_of_bzip2(self):
        self.assertEqual(history(self.replay(self.write("a.bz2", bz2.compress(LOG, 1)))), history(self.of(LOG)))

    def test_names_keep_their_letters(self):
        for pack in (zip_of, tar_of):
            replay = self.replay(self.write("bundle", pack({"Störung/日誌.log": LOG})))
            self.assertIn("bundle/Störung/日誌.log:", replay["states"][0]["source"])

    def test_a_metadata_folder_under_another_name_beside_a_data_partition(self):
        shutil.copytree(METADATA, self.folder / "logs" / "kafka-controller-0")
        self.write("logs/orders-0/00000000000000000000.log", new_batch(0, SECRET.encode()))
        for folder in ("kafka-controller-0", "orders-0"):
            self.write(f"logs/{folder}/leader-epoch-checkpoint", "0\n0\n")
        bundle = shutil.make_archive(self.folder / "a", "tar", self.folder / "logs")
        for path in (self.folder / "logs", bundle):
            self.assertEqual(history(self.replay(path)), history(self.replay(METADATA)))


class Exports(LogCase):
    def assert_like_recording(self, content):
        plain, replay = self.replay(*sorted(KRAFT.glob("*/*.log.gz"))), self.replay(self.write("export", content))
        self.assertEqual((history(replay), texts(replay, "story")), (history(plain), texts(plain, "story")))

    def lines(self):
        for node, time, level, text, logger, rest in recorded_events():
            for each in f"[{time}] {level} {text} ({logger}){rest}".splitlines():
                yield node, time.replace(" ", "T").replace(",", ".") + "Z", each

    def test_a_line_that_the_container_runtime_has_split(self):
        names = [f"topic-with-a-long-name-{number}" for number in range(900)]
        long_line = line(
            20,
            f"[ReplicaManager broker=0] Broker 0 stopped fetcher for partitions {','.join(names)} and stopped "
            "moving logs for partitions  because they are in the failed log directory /d.",
            "WARN",
        )
        lines = (LOG.decode() + long_line).splitlines(keepends=True)
        parts = [each[at : at + 16384] for each in lines for at in range(0, len(each), 16384)]
        self.assertGreater(len(parts), len(lines))
        time = "2024-03-04T09:00:00Z"
        docker = [json.dumps({"log": part, "stream": "stdout", "time": time}) + "\n" for part in parts]
        containerd = [f"{time} stdout F {part}" if part.endswith("\n") else f"{time} stdout P {part}\n" for part in parts]
        story = texts(self.of("".join(lines)), "story")
        self.assertIn("(900 partitions)", " ".join(story))
        for export in (docker, containerd):
            self.assertEqual(texts(self.of("".join(export)), "story"), story)
            self.assertIn("the line is incomplete", said(self.of("".join(export[:-1]), status=2), "damage"))

    def test_cloud_logging_gives_each_line_of_an_exception_a_level(self):
        self.assert_like_recording(
            "".join(
                json.dumps({"resource": {"labels": {"pod_name": node}}, "severity": "INFO", "textPayload": text, "timestamp": time})
                + "\n"
                for node, time, text in self.lines()
            )
        )

    def test_an_export_on_one_line_is_read_up_to_its_limit(self):
        def export(padding):
            events = [{"logStream": node, "timestamp": time, "message": text} for node, time, text in self.lines()]
            return json.dumps({"searchedLogStreams": "x" * padding, "events": events})

        self.assert_like_recording(export(3 << 20))
        code, _, errors = run("replay", "--text", self.write("export.json", export(17 << 20)))
        self.assertEqual(code, 2)
        self.assertIn("export.json:1: the line is longer than 16 MiB", errors)

    def test_a_title_above_the_header_of_a_table(self):
        table = io.StringIO()
        csv.writer(table).writerows([("Kafka logs", "", ""), ("@logStream", "@timestamp", "@message"), *self.lines()])
        self.assert_like_recording(table.getvalue())

    def test_the_indented_json_layout_of_log4j(self):
        message = created(10).splitlines()[-1].split(" INFO ")[1]
        event = {"instant": {"epochSecond": 1709542810, "nanoOfSecond": 5000000}, "level": "INFO", "message": message}
        replay = self.of(json.dumps(event, indent=2) + "\n")
        self.assertEqual([(each["partition"], each["ms"]) for each in replay["states"]], [("parcels-0", 1709542810005)])


if __name__ == "__main__":
    unittest.main()
