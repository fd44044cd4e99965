"""report.py BUILD: what the profiles in BUILD/profiles say of core/, by folder, as report.txt. Nothing of core/ is left out. Ends with 1 below the aim."""

import collections
import json
import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
CORE = HERE.parents[1] / "core"
AIM = {"lines": 95, "branches": 85}


def main(build):
    merged = build / "all.profdata"
    subprocess.run(["llvm-profdata-22", "merge", "--sparse", "--failure-mode=all", "-o", merged, *build.glob("profiles/*")], check=True)
    programs = [build / "highwater", *(f"--object={build / name}" for name in ("test_unit", "test_sim", "test_protocol")), f"--instr-profile={merged}", CORE]
    subprocess.run(["llvm-cov-22", "show", "--format=html", "--show-branches=count", "--show-instantiations=false", f"--output-dir={build / 'html'}", *programs], check=True)
    sums = collections.defaultdict(collections.Counter)
    for file in json.loads(subprocess.check_output(["llvm-cov-22", "export", "--summary-only", *programs]))["data"][0]["files"]:
        for row in ("all of core", str(pathlib.Path(file["filename"]).parent.relative_to(CORE.parent))):
            sums[row].update({(kind, what): file["summary"][kind][what] for kind in AIM for what in ("covered", "count")})
    percent = lambda row, kind: 100 * sums[row][kind, "covered"] / max(1, sums[row][kind, "count"])
    text = f"{'':28}{'lines':>26}{'branches':>26}\n"
    for row, counts in sorted(sums.items()):
        text += f"{row:28}" + "".join(f"{counts[kind, 'covered']:9} of {counts[kind, 'count']:5} {percent(row, kind):5.1f} %" for kind in AIM) + "\n"
    (HERE / "report.txt").write_text(text)
    print(text, end="")
    return 0 if all(percent("all of core", kind) >= aim for kind, aim in AIM.items()) else 1


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1]).resolve()))
