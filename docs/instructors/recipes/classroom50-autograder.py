"""Classroom 50's autograder.py. It runs in the student's repository, and writes result.json and release-body.md there.

Put it into CLASSROOM/autograders/ASSIGNMENT/ of your classroom50 repository. The assignment's runtime names the image that you
build from `raftlab bundle classroom50`. It must be public, so never use the kit's own Dockerfile here, which has your hidden tests:
{"container": {"image": "YOUR-REGISTRY/raftlab"}}
"""

import json
import os
import pathlib
import subprocess
import sys

kit = os.environ.get("KIT", "/kit")
# The whole job has 15 minutes.
options = ["--labs", "2a", "--salt", "none", "--timeout", "720", "--write", "classroom50=result.json"]

# Classroom 50 takes the commit's date as the time of the submission, and has no late penalty of its own.
committed = subprocess.getoutput("git -c safe.directory='*' log -1 --no-show-signature --format=%cI")
if committed[:4].isdigit():
    options += ["--submitted", committed]

# Students see this file as the text of their release. Without it, they get a table with no messages.
body = pathlib.Path("release-body.md")
options += ["--write", f"github-summary={body}"]

code = subprocess.run(["node", f"{kit}/.raftlab/cli.js", "grade-one", ".", *options]).returncode

# GitHub refuses a release with more than 125,000 characters, and Classroom 50 may append a note.
text = body.read_text(encoding="utf-8") if body.exists() else ""
if len(text) > 100_000:
    kept = text[:100_000].rsplit("\n### ", 1)[0]
    body.write_text(f"{kept}\nThe other failures don't fit here. Run the tests to see them.\n", encoding="utf-8")

# If only the student can correct the upload, its result has 0 points, and says what to do.
result = pathlib.Path("result.json")
if code == 2 and result.exists() and json.loads(result.read_text(encoding="utf-8"))["score"] == 0:
    code = 0

# Any other nonzero exit code means that there is no grade yet. Classroom 50 then reports an error, and publishes no score.
if code != 0:
    result.unlink(missing_ok=True)
    body.unlink(missing_ok=True)
sys.exit(code)
