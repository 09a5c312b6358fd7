/** Looks again and again whether a running cluster keeps the laws. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Breach } from "../../laws/violation";
import type { Looked } from "./law-watch";
import type { LiveCluster } from "../live-cluster";
import { WatchProcess } from "./watch-process";

/** Between two looks, ms; and so many times as long as a look takes, because the servers need the processor too. */
const REST_MS = 1_000;
const REST_FACTOR = 3;

export class Guard {
  /** What the laws said last; `undefined` once nobody looks any more, because the run has become too long. */
  looked: Looked | undefined = { events: 0, breach: undefined };
  private readonly watch: WatchProcess;
  private isOver = false;

  constructor(
    private readonly cluster: Pick<LiveCluster, "records" | "clock">,
    /** The cluster's data folder. */
    data: string,
  ) {
    this.watch = new WatchProcess(data);
  }

  /** Looks until a law is broken, or until {@link end}. @returns the breach */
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
