/**
 * Periodically checks a running live cluster against the laws. The checks run in a child process, so that they don't
 * block the routing of the cluster's messages.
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
  lastCheck: CheckResult | undefined = { events: 0, breach: undefined };
  private readonly group: ProcessGroup;
  private onResult: ((lastCheck: CheckResult) => void) | undefined;
  private isOver = false;

  constructor(
    private readonly cluster: Pick<LiveCluster, "records" | "clock">,
    data: string,
  ) {
    this.group = new ProcessGroup(childLaunch(["watch", resolve(data)]), ["pipe", "pipe", "ignore"]);
    if (!this.group.isStarted) return;
    const handleResult = (lastCheck: CheckResult): void => this.onResult?.(lastCheck);
    onJson(this.group.pipe<Readable>(1), handleResult, () => this.group.kill());
    this.group.pipe<Duplex>(0).on("error", () => undefined);
  }

  /** Checks until a law is violated or {@link end} is called. Returns the violation, if any. */
  async run(): Promise<LawResult | undefined> {
    for (let restMs = REST_MS; !this.isOver;) {
      await sleep(restMs);
      const beganAtMs = performance.now();
      const { records, clock } = this.cluster;
      const lastCheck = await this.requestCheck({ records, nowUs: clock.nowUs });
      if (this.isOver) break;
      this.lastCheck = lastCheck;
      if (lastCheck === undefined || lastCheck.breach !== undefined) break;
      restMs = Math.max(REST_MS, REST_FACTOR * (performance.now() - beganAtMs));
    }
    this.end();
    return this.lastCheck?.breach;
  }

  end(): void {
    this.isOver = true;
    this.group.kill();
  }

  /**
   * Requests a check. Calls must not overlap. Resolves with undefined if the child has exited (as in a very long run).
   */
  private requestCheck(request: CheckRequest): Promise<CheckResult | undefined> {
    const lastCheck = new Promise<CheckResult>((done) => (this.onResult = done));
    if (this.group.isStarted) sendJson(this.group.pipe<Duplex>(0), request);
    return Promise.race([lastCheck, this.group.ended.then(() => undefined)]);
  }
}
