/** Measures the memory of the commands that this process starts. It needs Linux. */
import { readdirSync } from "node:fs";
import { readTextOrEmpty } from "../../../tester/base/read-text";
import { sumBy } from "../../../tester/base/sum";

const EVERY_MS = 40;

/** Returns the resident memory of a process's descendants, in KiB. */
function kibBelow(pid: string): number {
  try {
    const lists = readdirSync(`/proc/${pid}/task`).map((task) => readTextOrEmpty(`/proc/${pid}/task/${task}/children`));
    return sumBy(lists.join(" ").match(/\d+/g) ?? [], (child) => {
      const [, kib = 0] = /^VmRSS:\s*(\d+)/m.exec(readTextOrEmpty(`/proc/${child}/status`)) ?? [];
      return Number(kib) + kibBelow(child);
    });
  } catch {
    // The process has just exited.
    return 0;
  }
}

/** Adds the highest sum of the resident memory of all processes that ran for `work`, in MB. */
export async function withPeakMemory<T>(work: () => Promise<T>): Promise<T & { peakMb: number }> {
  let peakKib = 0;
  const sampling = setInterval(() => (peakKib = Math.max(peakKib, kibBelow("self"))), EVERY_MS);
  const result = await work().finally(() => clearInterval(sampling));
  return { ...result, peakMb: peakKib / 1_024 };
}
