/** `raftlab live torture`: starts a cluster, injects faults under client load, and checks the recording. */
import { join, relative } from "node:path";
import { BUILT } from "../../base/outputs";
import { counted } from "../../base/text/counted";
import { line, shownLine } from "../../base/text/shown";
import { projectRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { Guard } from "../../live/record/guard";
import { loopback } from "../../live/networks";
import { mergeRecords } from "../../live/record/merged-record";
import { Session } from "../../live/session";
import { torture } from "../../live/torture";
import { protocolOf } from "../../protocols/protocols";
import { EXIT } from "../../run/outcome";
import { parseIntegerInRange } from "../choose";
import {
  mayCrash,
  parseDiskKind,
  parseLiveFacts,
  prepareDataFolder,
  compileForLive,
  type LiveCommandOptions,
} from "./options";
import { replayLive } from "./replay";
import { say } from "../say";
import { resolveSubmission } from "../submission";

interface TortureCommandOptions extends LiveCommandOptions {
  minutes: string;
  clients: string;
}

export async function tortureLive(rawOptions: TortureCommandOptions): Promise<number> {
  const facts = parseLiveFacts(rawOptions);
  const minutes = /^\d{1,4}(\.\d+)?$/.test(rawOptions.minutes) ? Number(rawOptions.minutes) : 0;
  if (minutes === 0)
    throw new UsageError(`"${rawOptions.minutes}" is not a number of minutes. Use a number such as 2 or 0.5.`);
  const clients = parseIntegerInRange(rawOptions.clients, 1, 100, "a number of clients");
  const program = await compileForLive(rawOptions);
  if (program === undefined) return EXIT.fail;
  const data = rawOptions.data ?? join(projectRoot(), BUILT, "torture");
  await prepareDataFolder(data, { ...rawOptions, fresh: true }, program, facts);
  const session = new Session({
    program,
    facts,
    data,
    network: loopback,
    disk: parseDiskKind(rawOptions),
    hasSpares: true,
    onEffect: () => undefined,
    gone: () => undefined,
  });
  const beganAtMs = performance.now();
  const onProgress = (operations: number, kills: number): void => {
    const seconds = Math.round((performance.now() - beganAtMs) / 1_000);
    say(line`${seconds} s  ${counted(operations, "operation")}, ${counted(kills, "kill")}`);
  };
  const { forgets } = protocolOf(program.protocol).differences ?? {};
  // `crashes` says whether the lab part requires surviving a crash. `forgets` means that a restarted server recovers
  // its state from its peers, so only one server may crash at a time.
  const tolerated = { crashes: mayCrash(rawOptions.lab), forgets: forgets !== undefined };
  let guard: Guard | undefined;
  try {
    await session.start(0);
    guard = new Guard(session.cluster, data);
    const options = { seed: facts.seed, clients, forMs: minutes * 60_000, tolerated, guard, onProgress };
    if (await torture(session, options)) say(line`A law was broken, so the torture test stopped early.`);
  } finally {
    guard?.end();
    await session.stop();
  }
  const file = relative(process.cwd(), `${data}.jsonl`);
  mergeRecords(data, file);
  say(line`The recording is in ${shownLine(file)}.`);
  return replayLive(file, resolveSubmission(rawOptions.impl, program.protocol));
}
