"""Makes a wheel of the plugin that contains highwater-cli and the libraries it needs.

Runs on Debian, with binutils and the packages of wheel-tools.txt. With SOURCE_DATE_EPOCH set, the same inputs give the same bytes.
"""

import argparse
import os
import pathlib
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
# Has the notices of the libraries that are compiled into the program.
NOTICES = pathlib.Path(os.environ.get("HIGHWATER_SOURCES", HERE.parents[1])) / "resources" / "packaging" / "copyright"
SHARE = pathlib.Path("/usr/share")


def tool(module, *words):
    # auditwheel looks for patchelf on PATH, and the virtual environment need not be activated.
    path = os.pathsep.join([sysconfig.get_path("scripts"), *os.get_exec_path()])
    result = subprocess.run([sys.executable, "-m", module, *map(str, words)], env={**os.environ, "PATH": path},
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if result.returncode != 0:
        sys.exit(f"{module} {words[0]} failed:\n{result.stdout}")


def only(folder, pattern="*"):
    (path,) = folder.glob(pattern)
    return path


def plain_wheel(program, work):
    """The plugin and the program, for this kind of processor and any Python 3."""
    source = work / "source"
    package = source / "src" / "pytest_highwater"
    (package / "bin").mkdir(parents=True)
    for file in [HERE / "pyproject.toml", HERE / "README.md", *HERE.glob("src/pytest_highwater/*.py")]:
        shutil.copyfile(file, source / file.relative_to(HERE))
    shutil.copyfile(program, package / "bin" / "highwater-cli")
    (package / "bin" / "highwater-cli").chmod(0o755)
    tool("pip", "wheel", "--no-deps", "--no-build-isolation", "--no-index", "--wheel-dir", work / "plain", source)
    tool("wheel", "tags", "--remove", "--platform-tag", sysconfig.get_platform().replace("-", "_"), only(work / "plain"))
    return only(work / "plain")


def package_of(library):
    """dpkg knows some libraries under /lib and others under /usr/lib, so only the file's name is searched."""
    name = re.sub(r"-[0-9a-f]{8}(?=\.so)", "", library.name)
    found = subprocess.run(["dpkg-query", "--search", f"*/{name}"], capture_output=True, text=True, check=False).stdout
    if not found:
        sys.exit(f"{name} is not from a Debian package, so its copyright file would be missing.")
    return found.partition(":")[0]


def add_copyrights(unpacked):
    info = only(unpacked, "*.dist-info")
    packages = sorted({package_of(library) for library in unpacked.glob("*.libs/*")})
    (info / "licenses" / "highwater").mkdir(parents=True)
    shutil.copyfile(NOTICES, info / "licenses" / "highwater" / "copyright")
    for package in packages:
        folder = info / "licenses" / package
        folder.mkdir(parents=True, exist_ok=True)
        notice = SHARE / "doc" / package / "copyright"
        if not notice.is_file():
            sys.exit(f"{notice} is missing: install {package} with its documentation.")
        shutil.copyfile(notice, folder / "copyright")
        # Debian's files only point at the texts of the common licences.
        for name in re.findall(r"common-licenses/([\w.-]*\w)", notice.read_text(encoding="utf-8")):
            shutil.copyfile(SHARE / "common-licenses" / name, folder / name)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=pathlib.Path, help="a built highwater-cli")
    parser.add_argument("folder", type=pathlib.Path, help="where the wheel goes")
    options = parser.parse_args()
    if not options.program.is_file():
        parser.error(f"{options.program} is not a file")
    os.umask(0o022)  # the modes of files are among the wheel's bytes
    with tempfile.TemporaryDirectory() as name:
        work = pathlib.Path(name)
        tool("auditwheel", "repair", "--strip", "--wheel-dir", work / "repaired", plain_wheel(options.program, work))
        tool("wheel", "unpack", "--dest", work / "unpacked", only(work / "repaired"))
        add_copyrights(only(work / "unpacked"))
        tool("wheel", "pack", "--dest-dir", work, only(work / "unpacked"))
        options.folder.mkdir(parents=True, exist_ok=True)
        print(shutil.copy(only(work, "*.whl"), options.folder))


if __name__ == "__main__":
    main()
