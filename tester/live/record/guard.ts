/** Periodically checks a running cluster against the laws. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Breach } from "../../laws/violation";
import type { CheckResult } from "./law-watch";
import type { LiveCluster } from "../live-cluster";
import { WatchProcess } from "./watch-process";

/** To leave CPU time for the servers, the pause between checks is at least REST_MS, and REST_FACTOR times the last check. */
const REST_MS = 1_000;
const REST_FACTOR = 3;

export class Guard {
  /** The result of the latest check, or undefined once the run has become too long to check. */
  looked: CheckResult | undefined = { events: 0, breach: undefined };
  private readonly watch: WatchProcess;
  private isOver = false;

  constructor(
    private readonly cluster: Pick<LiveCluster, "records" | "clock">,
    data: string,
  ) {
    this.watch = new WatchProcess(data);
  }

  /** Checks until a law is violated or {@link end} is called. Returns the violation, if any. */
  async run(): Promise<Breach | undefined> {
    for (let restMs = REST_MS; !this.isOver;) {
      await sleep(restMs);
      const beganAtMs = performance.now();
      const { records, clock } = this.cluster;
      const looked = await this.watch.look({ records, nowUs: clock.nowUs });
      if (this.isOver) break;
      this.looked = looked;
      if (looked === undefined || looked.breach !== undefined) break;
      restMs = Math.max(REST_MS, REST_FACTOR * (performance.now() - beganAtMs));
    }
    this.end();
    return this.looked?.breach;
  }

  end(): void {
    this.isOver = true;
    this.watch.end();
  }
}
