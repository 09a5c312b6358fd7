#!/bin/bash
#
# Grades a class with a Slurm array. Run it in a folder that contains kit/ and class/, and that all nodes share:
#
#   export RAFTLAB_SALT=$(cat COURSE/salt.txt)
#   sbatch slurm-array.sh
#
# To resume an interrupted task: sbatch --array=3 slurm-array.sh
#
#SBATCH --job-name=raftlab
#SBATCH --array=1-8
#SBATCH --cpus-per-task=4
#SBATCH --mem=6G
#SBATCH --time=08:00:00
#SBATCH --output=%x-%a.log

set -euo pipefail

# Must match --array. $SLURM_ARRAY_TASK_COUNT won't do, because it is 1 when a single task is resubmitted.
SHARDS=8

KIT=${KIT:-kit}
CLASS=${CLASS:-class}
SHARDS_DIR=${SHARDS_DIR:-shards}

# The array counts from 1, as --shard does.
exec node "$KIT/.raftlab/cli.js" grade "$CLASS" --out "$SHARDS_DIR/$SLURM_ARRAY_TASK_ID" \
  --shard "$SLURM_ARRAY_TASK_ID/$SHARDS" --jobs "$SLURM_CPUS_PER_TASK"
