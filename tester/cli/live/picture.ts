/** Renders the timeline of a running cluster for its page. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { answer, type HttpHandler } from "../../live/http-service";
import type { Session } from "../../live/session";
import { ProcessGroup } from "../../run/sandbox/process-group";

/** Runs a raftlab command in a separate process, so that this one keeps forwarding the cluster's messages. */
async function runRaftlab(...args: readonly string[]): Promise<void> {
  const launch = { command: process.execPath, args: [process.argv[1], ...args], env: process.env, isWrapped: false };
  await new ProcessGroup(launch, "ignore").ended;
}

/** Returns the handler of `GET /run`, which serves the timeline so far. */
export function pictureHandler(session: Session, impl: string): HttpHandler {
  const { data } = session.options;
  return async ({ method, path, secret }) => {
    if (path[0] !== "run" || path.length > 1 || method !== "GET") return undefined;
    if (secret !== session.secret) return answer(403, "Use the address that raftlab live printed.");
    const record = join(data, "so-far.jsonl");
    const page = join(data, "so-far.html");
    await runRaftlab("live", "record", record, "--data", data);
    await runRaftlab("replay", record, "--impl", impl, "--html", page);
    return { status: 200, text: readFileSync(page, "utf8"), type: "text/html; charset=utf-8" };
  };
}
