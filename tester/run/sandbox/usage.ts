/** Asks the operating system what a process has used. */
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

/** What a process has used so far. */
export interface Usage {
  /** User and system time. */
  cpuMs: number;
  /** Resident memory; `undefined` where the system doesn't tell. */
  residentMb: number | undefined;
}

/** Linux counts CPU time for programs in hundredths of a second, whatever the kernel's own tick is. */
const TICK_MS = 10;
const PAGE_MB = 4_096 / 1_048_576;
/** Far more than ps takes, ms. */
const PS_LIMIT_MS = 2_000;

/** Usage of the process `pid` by /proc; `undefined` once it is gone, and where there is no /proc. */
export function usageOf(pid: number): Usage | undefined {
  try {
    return parseUsage(readFileSync(`/proc/${pid}/stat`, "latin1"));
  } catch {
    return undefined;
  }
}

/** Reads /proc/PID/stat (proc(5)): utime and stime are its fields 14 and 15, rss in pages is 24. */
export function parseUsage(stat: string): Usage {
  // The command's name, field 2, may hold blanks and parentheses: count from its last parenthesis.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return { cpuMs: (Number(fields[11]) + Number(fields[12])) * TICK_MS, residentMb: Number(fields[21]) * PAGE_MB };
}

/** Usage of a process and of what it has started itself, by /proc. */
export function familyUsage(pid: number): Usage | undefined {
  return sumOf([pid, ...childrenOf(pid)].flatMap((each) => usageOf(each) ?? []));
}

/** Usage of the process group that `leader` leads, by ps; `undefined` once it is gone, and where ps doesn't work. */
export function groupUsage(leader: number): Usage | undefined {
  const options = { encoding: "latin1", env: { LC_ALL: "C" }, timeout: PS_LIMIT_MS } as const;
  const { stdout } = spawnSync("/bin/ps", ["-A", "-o", "pgid=", "-o", "rss=", "-o", "time="], options);
  return parseGroupUsage(stdout ?? "", leader);
}

/** Reads lines of group, KiB and time. The time is `1:02.50` on macOS, and `00:01:02` elsewhere. */
export function parseGroupUsage(table: string, leader: number): Usage | undefined {
  const rows = [...table.matchAll(/^ *(\d+) +(\d+) +([\d:.]+) *$/gm)].filter(([, group]) => Number(group) === leader);
  const secondsIn = (time: string): number => time.split(":").reduce((sum, part) => sum * 60 + Number(part), 0);
  return sumOf(rows.map(([, , kib, time]) => ({ cpuMs: secondsIn(time) * 1_000, residentMb: Number(kib) / 1_024 })));
}

function sumOf(all: readonly Usage[]): Usage | undefined {
  if (all.length === 0) return undefined;
  const sum = (of: keyof Usage): number => all.reduce((total, usage) => total + (usage[of] ?? 0), 0);
  return { cpuMs: sum("cpuMs"), residentMb: sum("residentMb") };
}

/** The processes that a process has started itself and that are there. */
export function childrenOf(pid: number): number[] {
  try {
    return readFileSync(`/proc/${pid}/task/${pid}/children`, "latin1").split(" ").filter(Boolean).map(Number);
  } catch {
    return childrenAmong(allProcesses(), pid); // gone, or a kernel that doesn't tell
  }
}

function allProcesses(): string[] {
  try {
    return readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  } catch {
    return []; // no Linux
  }
}

/** The parent's number is field 4 of /proc/PID/stat. */
function childrenAmong(pids: readonly string[], parent: number): number[] {
  const isChild = (pid: string): boolean => {
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
      return Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1]) === parent;
    } catch {
      return false; // gone
    }
  };
  return pids.filter(isChild).map(Number);
}
