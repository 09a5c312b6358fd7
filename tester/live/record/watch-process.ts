/** Holds a running cluster against the laws in a process of its own: the switch must not wait for that. */
import { resolve } from "node:path";
import type { Duplex, Readable } from "node:stream";
import { childLaunch } from "../live-process";
import { ProcessGroup } from "../../run/sandbox/process-group";
import { onJson, sendJson } from "../sockets";
import type { Looked, Watched } from "./law-watch";

/** What it is asked, a line each: the records, and the present instant. */
export interface Look {
  records: Watched[];
  nowUs: number;
}

export class WatchProcess {
  private readonly group: ProcessGroup;
  private answered: ((looked: Looked | undefined) => void) | undefined;

  constructor(data: string) {
    this.group = new ProcessGroup(childLaunch(["watch", resolve(data)]), ["pipe", "pipe", "ignore"]);
    if (!this.group.isStarted) return;
    const hear = (looked: Looked): void => this.answered?.(looked);
    onJson(this.group.pipe<Readable>(1), hear, () => this.end());
    this.group.pipe<Duplex>(0).on("error", () => undefined);
  }

  /** One look at a time. @returns `undefined` where the process is gone: the run has become too long for it */
  look(look: Look): Promise<Looked | undefined> {
    const looked = new Promise<Looked | undefined>((done) => (this.answered = done));
    if (this.group.isStarted) sendJson(this.group.pipe<Duplex>(0), look);
    return Promise.race([looked, this.group.ended.then(() => undefined)]);
  }

  end(): void {
    this.group.kill();
  }
}
