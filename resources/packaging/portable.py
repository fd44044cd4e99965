"""portable.py PROGRAM QMAKE EPOCH FOLDER: the program with all that it loads, the C library too, as FOLDER and FOLDER.tar.gz.

It needs nothing of the system where it runs but a kernel, /bin/sh and an X server, so it runs on older ones as well. Made on Debian, whose packages
know the licence of each file."""

import pathlib
import re
import shutil
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
PLUGINS = ("platforms/libqxcb.so", "platforms/libqoffscreen.so",
           *(f"platforminputcontexts/lib{name}platforminputcontextplugin.so" for name in ("compose", "ibus", "fcitx5")))
FONTS = ("dejavu/DejaVuSans.ttf", "dejavu/DejaVuSans-Bold.ttf", "dejavu/DejaVuSansMono.ttf", "wqy/wqy-microhei.ttc")
LAUNCHER = """#!/bin/sh
HIGHWATER_LAUNCHER=$(readlink -f -- "$0")
here=${{HIGHWATER_LAUNCHER%/*}}
export HIGHWATER_LAUNCHER FONTCONFIG_FILE="$here/fonts/fonts.conf" QT_XCB_GL_INTEGRATION=none
# The desktop's own plugins are of another Qt.
unset QT_PLUGIN_PATH QT_QPA_PLATFORM_PLUGIN_PATH QT_QPA_PLATFORMTHEME
case ${{QT_QPA_PLATFORM-}} in wayland*) unset QT_QPA_PLATFORM ;; esac
# This OpenSSL looks for the system's certificates only where Debian has them.
for bundle in /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/ca-bundle.pem /etc/ssl/cert.pem; do
  [ -n "${{SSL_CERT_FILE-}}${{SSL_CERT_DIR-}}" ] || [ ! -f "$bundle" ] || export SSL_CERT_FILE="$bundle"
done
exec "$here/lib/{loader}" --library-path "$here/lib" "$here/lib/highwater" "$@"
"""
FONTS_CONF = """<?xml version="1.0"?>
<fontconfig>
  <dir prefix="relative">.</dir>
  <cachedir prefix="xdg">highwater/fontconfig</cachedir>
  <alias><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
  <match><edit name="family" mode="append_last"><string>DejaVu Sans</string></edit></match>
</fontconfig>
"""


def said(*words, check=True):
    return subprocess.run(words, stdout=subprocess.PIPE, stderr=None if check else subprocess.DEVNULL, text=True, check=check).stdout.strip()


def require_installed(paths):
    for path in paths:
        if not path.exists():
            sys.exit(f"{path} is not here; docs/installing.md names the packages that this needs.")


def write_licences(files, folder):
    """The notice of each package that a file is from, and which version of which source it was."""
    shutil.copytree("/usr/share/common-licenses", folder / "common-licenses")
    shutil.copy(HERE / "copyright", folder / "highwater")
    # dpkg knows some files of /usr/lib as those of /lib.
    real = [str(file.resolve()).removeprefix("/usr") for file in files]
    found = said("dpkg-query", "--search", *real, *(f"/usr{name}" for name in real), check=False)
    owner = {path.removeprefix("/usr"): package for package, path in re.findall(r"^([^\s:]+)\S*: (.*)$", found, re.MULTILINE)}
    packages = sorted({owner[name] for name in real})
    for package in packages:
        shutil.copy(f"/usr/share/doc/{package}/copyright", folder / package)
    sources = said("dpkg-query", "--show", "--showformat=${Package}: apt-get source ${source:Package}=${source:Version}\n", *packages)
    (folder / "SOURCES").write_text(f"Libraries and fonts are Debian's, unchanged, and may be replaced. Their sources:\n\n{sources}\n")


def main(program, qmake, epoch, target):
    folder = pathlib.Path(target)
    shutil.rmtree(folder, ignore_errors=True)
    plugins, words = (pathlib.Path(said(qmake, "-query", f"QT_INSTALL_{what}")) for what in ("PLUGINS", "TRANSLATIONS"))
    files = {f"plugins/{name}": plugins / name for name in PLUGINS}
    require_installed(files.values())
    # The loader may prefer the runtime libraries of a newer compiler, whose licences and sources Debian does not know.
    debian = said(qmake, "-query", "QT_INSTALL_LIBS")
    loaded = map(pathlib.Path, re.findall(r"(/\S+) \(0x", said("env", f"LD_LIBRARY_PATH={debian}", "ldd", program, *files.values())))
    files |= {f"lib/{path.name}": path for path in loaded}
    # Such a compiler may also have redirected Debian's link to the C++ library.
    owned = said("dpkg-query", "--listfiles", "libstdc++6")
    files["lib/libstdc++.so.6"] = pathlib.Path(re.search(r"^/.*/libstdc\+\+\.so\.6[.\d]+$", owned, re.MULTILINE)[0])
    files |= {f"fonts/{name.split('/')[1]}": pathlib.Path("/usr/share/fonts/truetype", name) for name in FONTS}
    files |= {f"translations/{name}": words / name for name in ("qtbase_zh_TW.qm", "qtbase_zh_CN.qm")}
    require_installed(files.values())
    for name, source in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, folder / name)
    said("strip", "-o", folder / "lib/highwater", program)
    (folder / "lib/qt.conf").write_text("[Paths]\nPrefix=..\nPlugins=plugins\nTranslations=translations\n")
    (folder / "fonts/fonts.conf").write_text(FONTS_CONF)
    (folder / "highwater").write_text(LAUNCHER.format(loader=next(folder.glob("lib/ld-linux*")).name))
    (folder / "highwater").chmod(0o755)
    write_licences(files.values(), folder / "licences")
    said("tar", "--sort=name", f"--mtime=@{epoch}", "--owner=0", "--group=0", "--numeric-owner", "--mode=go=rX", "-C", folder.parent, "-czf",
         f"{folder}.tar.gz", folder.name)


if __name__ == "__main__":
    main(*sys.argv[1:])
