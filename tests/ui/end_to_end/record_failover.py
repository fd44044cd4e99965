"""Records the README's animation from the real window: record_failover.py PROGRAM GIF

It needs ffmpeg and an otherwise idle machine. README.md in this folder has the whole command.
"""

import os
import pathlib
import subprocess
import sys
import tempfile
import time

from desktop import Desktop, xdotool

FRAMES_PER_S = 12
# The pauses are for the viewer. They cover the steps of one record, the session timeout of 9 s, and the slowed failover.
CLICKS = [(2, "Send one record with"), (19, "Kill broker 1"), (15, "Compare settings")]
END_S = 5
# A pointer that rests on the canvas would open a tooltip.
POINTER_REST = (500, 706)
# One palette without dithering keeps flat colours flat, so that a frame stores only what moved.
GIF_FILTER = "split[a][b];[a]palettegen=max_colors=128[p];[b][p]paletteuse=dither=none:diff_mode=rectangle"


def record(desktop, video):
    # A search through AT-SPI can take seconds, which the animation would show. These controls do not move.
    clicks = [(pause_s, desktop.place_of(control)) for pause_s, control in CLICKS]
    xdotool("mousemove", *POINTER_REST)
    grab = ["-f", "x11grab", "-framerate", str(FRAMES_PER_S), "-i", os.environ["DISPLAY"]]
    with subprocess.Popen(["ffmpeg", "-v", "error", *grab, "-c:v", "qtrle", video], stdin=subprocess.PIPE) as recorder:
        try:
            for pause_s, place in clicks:
                time.sleep(pause_s)
                xdotool("mousemove", *place, "click", 1)
                time.sleep(0.5)
                xdotool("mousemove", *POINTER_REST)
                # Space plays the steps of Send one without further clicks.
                if place == clicks[0][1]:
                    xdotool("key", "space")
            time.sleep(END_S)
        finally:
            recorder.communicate(b"q")


def main():
    program, gif = sys.argv[1:]
    with tempfile.TemporaryDirectory() as home:
        video = pathlib.Path(home) / "failover.mov"
        desktop = Desktop(program, home)
        try:
            record(desktop, video)
        finally:
            desktop.close()
        subprocess.run(["ffmpeg", "-v", "error", "-y", "-i", video, "-vf", GIF_FILTER, gif], check=True)


if __name__ == "__main__":
    main()
