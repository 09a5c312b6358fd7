/** Replays the record of a live cluster's run in a child process, to isolate the submission's code. */
import { resolve } from "node:path";
import { childLaunch } from "../live-process";
import { KitError } from "../../base/fault";
import { describeProcessEnd } from "../../run/sandbox/process-end";
import { ProcessGroup } from "../../run/sandbox/process-group";
import type { ReplayResult } from "./replay";

/** @throws KitError if the child process crashes */
export async function replayInChild(file: string): Promise<ReplayResult> {
  const group = new ProcessGroup(childLaunch(["replay", resolve(file)]), ["ignore", "pipe", "pipe"]);
  const output = group.collect(1);
  const errors = group.collect(2);
  const end = await group.ended;
  if (end.code !== 0)
    throw new KitError(`The replay of the recording failed.\n${describeProcessEnd(end)}: ${errors().trim()}`);
  return JSON.parse(output()) as ReplayResult;
}
