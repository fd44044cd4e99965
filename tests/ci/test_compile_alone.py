"""compile_alone.py finds an include that a unit hides."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[2] / ".ci/compile_alone.py"


class CompileAlone(unittest.TestCase):
    def test_a_file_that_needs_its_neighbour_fails(self):
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            (folder / "first.cpp").write_text("#include <cstddef>\n")
            (folder / "second.cpp").write_text("std::size_t count;\n")
            unit = folder / "build/Unity/unit.cxx"
            unit.parent.mkdir(parents=True)
            unit.write_text(f'#include "{folder}/first.cpp"\n#include "{folder}/second.cpp"\n')
            entry = {"directory": name, "file": str(unit), "command": f"c++ -c {unit}"}
            (folder / "build/compile_commands.json").write_text(json.dumps([entry]))
            done = subprocess.run(
                [sys.executable, "-B", SCRIPT, folder / "build", "all"], capture_output=True, text=True, check=False
            )
        self.assertEqual(done.returncode, 1)
        self.assertIn(f"FAILED {folder}/second.cpp", done.stdout)
        self.assertIn("1 passed, 1 failed", done.stdout)


if __name__ == "__main__":
    unittest.main()
