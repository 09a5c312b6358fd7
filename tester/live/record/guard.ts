/**
 * Periodically checks a running live cluster against the laws (the invariants of its trace). The checks run in a child
 * process, so that they don't block the routing of the cluster's messages.
 */
import { resolve } from "node:path";
import type { Duplex, Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { LawResult } from "../../laws/violation";
import type { CheckRequest, CheckResult } from "./law-watch";
import type { LiveCluster } from "../live-cluster";
import { childLaunch } from "../live-process";
import { ProcessGroup } from "../../run/sandbox/process-group";
import { onJson, sendJson } from "../sockets";

/**
 * To leave CPU time for the servers, wait REST_MS between checks, or REST_FACTOR times the last check's duration if
 * longer.
 */
const REST_MS = 1_000;
const REST_FACTOR = 3;

export class Guard {
  /** The result of the latest check, or undefined once the run has become too long to check. */
  looked: CheckResult | undefined = { events: 0, breach: undefined };
  private readonly group: ProcessGroup;
  private answered: ((looked: CheckResult) => void) | undefined;
  private isOver = false;

  constructor(
    private readonly cluster: Pick<LiveCluster, "records" | "clock">,
    data: string,
  ) {
    this.group = new ProcessGroup(childLaunch(["watch", resolve(data)]), ["pipe", "pipe", "ignore"]);
    if (!this.group.isStarted) return;
    const hear = (looked: CheckResult): void => this.answered?.(looked);
    onJson(this.group.pipe<Readable>(1), hear, () => this.group.kill());
    this.group.pipe<Duplex>(0).on("error", () => undefined);
  }

  /** Checks until a law is violated or {@link end} is called. Returns the violation, if any. */
  async run(): Promise<LawResult | undefined> {
    for (let restMs = REST_MS; !this.isOver;) {
      await sleep(restMs);
      const beganAtMs = performance.now();
      const { records, clock } = this.cluster;
      const looked = await this.look({ records, nowUs: clock.nowUs });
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
    this.group.kill();
  }

  /**
   * Requests a check. Calls must not overlap. Resolves with undefined if the child has exited (as in a very long run).
   */
  private look(request: CheckRequest): Promise<CheckResult | undefined> {
    const looked = new Promise<CheckResult>((done) => (this.answered = done));
    if (this.group.isStarted) sendJson(this.group.pipe<Duplex>(0), request);
    return Promise.race([looked, this.group.ended.then(() => undefined)]);
  }
}
