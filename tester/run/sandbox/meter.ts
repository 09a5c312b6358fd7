/** Measures one piece of work that a child does, from outside. */
import { system } from "../../base/platform/system";
import { WATCH_INTERVAL_MS } from "../limits";
import { familyUsage, groupUsage, type Usage } from "./usage";

/** What the system says of a process and its children, given the number of the look, from 1. `undefined`: it says nothing. */
export type Gauge = (pid: number, look: number) => Usage | undefined;

/** ps is a process of its own, so it is asked at every fifth look only. Nearly all runs end before the first. */
const LOOKS_FOR_PS = 5;

function gaugeOfPs(): Gauge {
  let latest: Usage | undefined;
  return (pid, look) => (latest = look % LOOKS_FOR_PS === 0 ? groupUsage(pid) : latest);
}

function gaugeOfThisSystem(): Gauge {
  if (system.usageFrom === "proc") return familyUsage;
  return system.usageFrom === "ps" ? gaugeOfPs() : () => undefined;
}

/**
 * Adds up differences between looks, so it doesn't matter what the process or the command has used before. Where the system
 * says nothing, each look counts as a whole interval of CPU time. Looks don't happen while a laptop sleeps.
 */
export class Meter {
  private looks = 0;
  private cpuMs = 0;
  private before: Usage | undefined;

  constructor(private readonly gauge: Gauge = gaugeOfThisSystem()) {}

  /** To be called once in each {@link WATCH_INTERVAL_MS}. @returns CPU time since the first look, and the memory of now */
  look(pid: number | undefined): Usage {
    const now = pid === undefined ? undefined : this.gauge(pid, ++this.looks);
    // The sum falls when a process of the family ends.
    this.cpuMs += now === undefined ? WATCH_INTERVAL_MS : Math.max(0, now.cpuMs - (this.before ?? now).cpuMs);
    this.before = now;
    return { cpuMs: this.cpuMs, residentMb: now?.residentMb };
  }
}
