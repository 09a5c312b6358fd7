/** Words a strict sandbox's limits for prlimit. */
import { readFileSync } from "node:fs";

/** Each of prlimit's options, with its row in /proc/self/limits. Sizes are in bytes, and `cpu` is in seconds. */
const ROWS = {
  core: "core file size",
  cpu: "cpu time",
  data: "data size",
  fsize: "file size",
  nofile: "open files",
  nproc: "processes",
};

type KernelLimits = { [option in keyof typeof ROWS]?: number | undefined };

/**
 * Returns prlimit's options. None exceeds the hard limit that this process inherited, because prlimit would fail.
 * Autolab, for example, allows only 100 threads.
 */
export function prlimitOptions(wanted: KernelLimits, inherited = readFileSync("/proc/self/limits", "utf8")): string[] {
  return Object.entries(ROWS).flatMap(([option, row]) => {
    const limit = wanted[option as keyof typeof ROWS];
    const hard = new RegExp(`^Max ${row} +\\S+ +(\\d+)`, "m").exec(inherited)?.[1] ?? Infinity;
    return limit === undefined ? [] : `--${option}=${Math.min(limit, Number(hard))}`;
  });
}
