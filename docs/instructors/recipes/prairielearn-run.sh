#!/usr/bin/env bash
# PrairieLearn runs this in the image from `raftlab bundle prairielearn`. The student's files are in /grade/student.
# It belongs in serverFilesCourse/raftlab/ of your course, beside the bundle's kit.zip.
set -euo pipefail

grade="${GRADE_ROOT:-/grade}"
kit="${KIT:-/kit}"
options=(--labs 2a --salt none --timeout 540)

whole_kit="$grade/serverFilesCourse/raftlab/kit.zip"
results="$grade/results/results.json"
mkdir -p "$grade/results"

# The public image has no hidden tests. kit.zip has them, and needs the image's packages.
packages="$(cksum < "$kit/package-lock.json")"
if ! python3 -m zipfile -e "$whole_kit" "$kit" || [ "$packages" != "$(cksum < "$kit/package-lock.json")" ]; then
  echo '{"gradable": false, "message": "Tell your instructor: kit.zip is missing, or does not match the image."}' > "$results"
  exit 0
fi

# If there is no grade, the results say "gradable": false, and the student loses no attempt.
node "$kit/.raftlab/cli.js" grade-one "$grade/student" "${options[@]}" --write "prairielearn=$results" || true
