/** A place where runs can be made: a version of Node, QuickJS, or a browser. */
import { fork } from "node:child_process";
import { once } from "node:events";
import type { Program } from "../../../tester/engine/realm/program";
import type { RunReply, RunRequest } from "../../../tester/run/child/child-messages";
import { perform } from "../../../tester/run/perform";
import { Pool } from "../../../tester/run/child/pool";
import { inQuickJS } from "../../../tester/run/quickjs";

export interface Job {
  program: Program;
  requests: readonly RunRequest[];
}

export interface Host {
  name: string;
  run(job: Job): Promise<RunReply[]>;
  close(): void | Promise<void>;
}

/** As the command line does it. */
export function runHere({ program, requests }: Job): Promise<RunReply[]> {
  const pool = new Pool(program, 1);
  return Promise.all(requests.map((request) => pool.run(request))).finally(() => pool.close());
}

/** The hidden command of the tools that calls {@link serveParent}. */
export const SERVE_RUNS = "serve-runs";

/** Runs this very script under another Node. */
export function nodeHost(name: string, execPath: string): Host {
  const child = fork(process.argv[1], [SERVE_RUNS], { execPath, detached: true });
  return {
    name,
    async run(job) {
      child.send(job);
      return ((await once(child, "message")) as [RunReply[]])[0];
    },
    close: () => child.disconnect(),
  };
}

export function serveParent(): void {
  process.on("message", (job: Job) => void runHere(job).then((replies) => process.send!(replies)));
}

export const quickjsHost: Host = {
  name: "QuickJS",
  async run({ program, requests }) {
    const loaded = await inQuickJS(program);
    const replies: RunReply[] = [];
    for (const request of requests) {
      replies.push(await perform(loaded, request));
      loaded.end();
    }
    return replies;
  },
  close: () => undefined,
};
