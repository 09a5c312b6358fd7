import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { sumBy } from "../../base/sum";

/** A process's resource usage so far, as the operating system reports it. */
export interface Usage {
  /** User and system time. */
  cpuMs: number;
  /** Resident memory. */
  residentMb: number;
}

/** Linux reports CPU time in hundredths of a second, regardless of the kernel's tick rate. */
const TICK_MS = 10;
const PAGE_MB = 4_096 / 1_048_576;
const PS_LIMIT_MS = 2_000;

/** Reads a process's usage from /proc. Returns undefined if it has exited or there is no /proc. */
export function readUsage(pid: number): Usage | undefined {
  try {
    return parseUsage(readFileSync(`/proc/${pid}/stat`, "latin1"));
  } catch {
    return undefined;
  }
}

/** Parses /proc/PID/stat (see proc(5)). Fields 14 and 15 are utime and stime, and field 24 is rss, in pages. */
export function parseUsage(stat: string): Usage {
  // The command name (field 2) may contain spaces and parentheses, so count from the last parenthesis.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return { cpuMs: (Number(fields[11]) + Number(fields[12])) * TICK_MS, residentMb: Number(fields[21]) * PAGE_MB };
}

/** Reads the combined usage of a process and its direct children from /proc. */
export function familyUsage(pid: number): Usage | undefined {
  return sumOf([pid, ...childrenOf(pid)].flatMap((each) => readUsage(each) ?? []));
}

/** Reads a process group's usage with ps. Returns undefined if the group has exited or ps doesn't work. */
export function groupUsage(leader: number): Usage | undefined {
  const options = { encoding: "latin1", env: { LC_ALL: "C" }, timeout: PS_LIMIT_MS } as const;
  const { stdout } = spawnSync("/bin/ps", ["-A", "-o", "pgid=", "-o", "rss=", "-o", "time="], options);
  return parseGroupUsage(stdout ?? "", leader);
}

/** Parses lines of group id, KiB and CPU time. The time looks like `1:02.50` on macOS, and `00:01:02` elsewhere. */
export function parseGroupUsage(table: string, leader: number): Usage | undefined {
  const rows = [...table.matchAll(/^ *(\d+) +(\d+) +([\d:.]+) *$/gm)].filter(([, group]) => Number(group) === leader);
  const secondsIn = (time: string): number => time.split(":").reduce((sum, part) => sum * 60 + Number(part), 0);
  return sumOf(rows.map(([, , kib, time]) => ({ cpuMs: secondsIn(time) * 1_000, residentMb: Number(kib) / 1_024 })));
}

function sumOf(all: readonly Usage[]): Usage | undefined {
  if (all.length === 0) return undefined;
  return { cpuMs: sumBy(all, ({ cpuMs }) => cpuMs), residentMb: sumBy(all, ({ residentMb }) => residentMb) };
}

export function childrenOf(pid: number): number[] {
  try {
    return readFileSync(`/proc/${pid}/task/${pid}/children`, "latin1").split(" ").filter(Boolean).map(Number);
  } catch {
    return findChildren(pid); // The process has exited, or the kernel lacks this file.
  }
}

/** Searches all processes for their parent's id, which is field 4 of /proc/PID/stat. */
function findChildren(parent: number): number[] {
  const isChild = (pid: string): boolean => {
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
      return Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1]) === parent;
    } catch {
      return false; // The process has exited.
    }
  };
  try {
    return readdirSync("/proc")
      .filter((name) => /^\d+$/.test(name) && isChild(name))
      .map(Number);
  } catch {
    return []; // This isn't Linux.
  }
}
