/** Replays the record of a live cluster's run in a child process, to isolate the submission's code. */
import { resolve } from "node:path";
import type { Readable } from "node:stream";
import { childLaunch } from "../live-process";
import { KitError } from "../../base/fault";
import { describeProcessEnd } from "../../run/sandbox/process-end";
import { ProcessGroup } from "../../run/sandbox/process-group";
import type { ReplayResult } from "./replay";

/** @throws KitError if the child process crashes */
export async function replayInChild(file: string): Promise<ReplayResult> {
  const group = new ProcessGroup(childLaunch(["replay", resolve(file)]), ["ignore", "pipe", "pipe"]);
  const printed = ["", ""];
  if (group.isStarted)
    for (const fd of [1, 2]) {
      const pipe = group.pipe<Readable>(fd).setEncoding("utf8");
      pipe.on("data", (text: string) => (printed[fd - 1] += text));
    }
  const end = await group.ended;
  if (end.code !== 0)
    throw new KitError(`The replay of the recording failed.\n${describeProcessEnd(end)}: ${printed[1].trim()}`);
  return JSON.parse(printed[0]) as ReplayResult;
}
