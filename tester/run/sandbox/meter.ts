/**
 * Measures a child process's resource usage during one task, from the parent.
 *
 * We don't use pidusage, because it picks its method when it loads, so its macOS path couldn't be tested on Linux.
 *
 * Only Linux reports another process's usage cheaply, and macOS needs `ps`. The tools of Windows take about a second to
 * start, so there the watchdog counts its own polling intervals as CPU time, and the control run checks that the
 * machine is fast enough.
 */
import { system } from "../../base/platform/system";
import { WATCH_INTERVAL_MS } from "../limits";
import { familyUsage, groupUsage, type Usage } from "./usage";

/** Returns the usage of a process and its children, or undefined if it is unavailable. Samples are numbered from 1. */
export type Gauge = (pid: number, sampleNumber: number) => Usage | undefined;

/** Running ps starts a process, so it is done only for every fifth sample. Almost all runs finish before then. */
const SAMPLES_PER_PS = 5;

/** A process that has work but uses no CPU time for this long is considered hung. */
const HUNG_AFTER_S = 60;

export const HANG_REASON = `it did nothing for ${HUNG_AFTER_S} s`;

function gaugeOfPs(): Gauge {
  let latest: Usage | undefined;
  return (pid, sampleNumber) => (latest = sampleNumber % SAMPLES_PER_PS === 0 ? groupUsage(pid) : latest);
}

function gaugeOfThisSystem(): Gauge {
  if (system.usageFrom === "proc") return familyUsage;
  return system.usageFrom === "ps" ? gaugeOfPs() : () => undefined;
}

/**
 * Sums the differences between samples, so that earlier usage doesn't count. If the system reports nothing, each sample
 * counts as a full interval of CPU time. Counting samples ignores the time that a laptop is asleep.
 */
export class Meter {
  private sampleCount = 0;
  private cpuMs = 0;
  /** The number of samples since the CPU time last grew. */
  private idleSamples = 0;
  private previous: Usage | undefined;

  constructor(private readonly gauge: Gauge = gaugeOfThisSystem()) {}

  /**
   * Call this once per {@link WATCH_INTERVAL_MS}. Returns the CPU time since the first call, the current memory (0 if
   * it is unknown), and whether the process is hung rather than slow.
   */
  sample(pid: number | undefined): Usage & { isHung: boolean } {
    const usage = pid === undefined ? undefined : this.gauge(pid, ++this.sampleCount);
    // The total drops when a subprocess exits, so ignore negative differences.
    const spentMs = usage === undefined ? WATCH_INTERVAL_MS : Math.max(0, usage.cpuMs - (this.previous ?? usage).cpuMs);
    this.cpuMs += spentMs;
    this.idleSamples = spentMs === 0 && this.previous ? this.idleSamples + 1 : 0;
    this.previous = usage;
    const isHung = this.idleSamples * WATCH_INTERVAL_MS >= HUNG_AFTER_S * 1_000;
    return { cpuMs: this.cpuMs, residentMb: usage?.residentMb ?? 0, isHung };
  }
}
