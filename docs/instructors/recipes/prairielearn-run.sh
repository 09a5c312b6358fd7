#!/usr/bin/env bash
# PrairieLearn runs this in the Dockerfile's image. The student's files are in /grade/student.
# Put it into serverFilesCourse/raftlab/ of your course, and make it executable.
set -euo pipefail

grade="${GRADE_ROOT:-/grade}"
kit="${KIT:-/kit}"

mkdir -p "$grade/results"
# If there is no grade, the results say "gradable": false, and the student loses no attempt.
node "$kit/.raftlab/cli.js" grade-one "$grade/student" --labs 2a --timeout 540 \
  --write "prairielearn=$grade/results/results.json" || true
