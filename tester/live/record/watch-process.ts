/** Runs the law checks for a live cluster in a child process, so that they don't block the switchboard. */
import { resolve } from "node:path";
import type { Duplex, Readable } from "node:stream";
import { childLaunch } from "../live-process";
import { ProcessGroup } from "../../run/sandbox/process-group";
import { onJson, sendJson } from "../sockets";
import type { CheckResult, Watched } from "./law-watch";

export interface CheckRequest {
  records: Watched[];
  nowUs: number;
}

export class WatchProcess {
  private readonly group: ProcessGroup;
  private answered: ((looked: CheckResult | undefined) => void) | undefined;

  constructor(data: string) {
    this.group = new ProcessGroup(childLaunch(["watch", resolve(data)]), ["pipe", "pipe", "ignore"]);
    if (!this.group.isStarted) return;
    const hear = (looked: CheckResult): void => this.answered?.(looked);
    onJson(this.group.pipe<Readable>(1), hear, () => this.end());
    this.group.pipe<Duplex>(0).on("error", () => undefined);
  }

  /** Calls must not overlap. Resolves with undefined if the process has exited, which happens when the run gets too long. */
  look(look: CheckRequest): Promise<CheckResult | undefined> {
    const looked = new Promise<CheckResult | undefined>((done) => (this.answered = done));
    if (this.group.isStarted) sendJson(this.group.pipe<Duplex>(0), look);
    return Promise.race([looked, this.group.ended.then(() => undefined)]);
  }

  end(): void {
    this.group.kill();
  }
}
