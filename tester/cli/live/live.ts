/** `raftlab live`: runs the submission as real processes until Ctrl-C. */
import { counted } from "../../base/text/counted";
import type { Breach } from "../../laws/violation";
import { networkNamed } from "../../live/networks";
import { Guard } from "../../live/record/guard";
import type { Handler } from "../../live/http-service";
import { breachText, PageHandler } from "../../live/page-handler";
import { Session, type News } from "../../live/session";
import type { Program } from "../../engine/realm/program";
import { fitted } from "../../report/terminal/fitted";
import { widthOf } from "../../report/terminal/width";
import { EXIT } from "../../run/outcome";
import { labPart, labNames } from "../../course/registry";
import { line, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { nameOf, secondsOf, type Thrown } from "../../engine/trace/event";
import { integerIn } from "../choose";
import { interruptSignal } from "../interrupt";
import { dataFolder, diskFor, factsFor, farServers, prepare, programFor, type LiveAsked } from "./options";
import { pictureHandler } from "./picture";
import { paintOfOutput, say } from "../say";
import { UsageError } from "../../base/usage-error";

const RESPAWN_MS = 1_000;
const PORT_MAX = 65_535;

export async function live(asked: LiveAsked): Promise<number> {
  const facts = factsFor(asked);
  const port = integerIn(asked.port, 0, PORT_MAX, "a port");
  const network = networkNamed(asked.net);
  const program = await programFor(asked);
  if (program === undefined) return EXIT.fail;
  const data = dataFolder(asked.data);
  await prepare(data, asked, program, facts);
  const far = await farServers(asked, data, program);
  let isOver = false;
  let end!: (gap?: Thrown) => void;
  const ended = new Promise<Thrown | undefined>((resolve) => (end = resolve)).finally(() => (isOver = true));
  interruptSignal().addEventListener("abort", () => end());
  const paint = paintOfOutput();
  let guard: Guard | undefined;
  const page = new PageHandler(
    () => session,
    () => guard,
  );
  const news = (each: News): void => {
    if (isOver) return;
    if (each.what.kind === "throw" && each.what.error.todo !== undefined) return end(each.what.error);
    const text = newsLine(each, facts.servers);
    say(paint.speaker(text));
    page.tell(text);
    if (asked.respawn && each.what.kind === "gone")
      setTimeout(() => void session.cluster.restart(each.server.id), RESPAWN_MS);
  };
  const session = new Session({ program, facts, data, network, disk: diskFor(asked), far, news });
  let gap: Thrown | undefined;
  try {
    const picture = pictureHandler(() => session, data, asked.impl);
    const opened = await started(session, port, [page.handle, picture]);
    // If a server hit a `todo` while booting, `isOver` is already set.
    if (!isOver) {
      say(greeting(session, program, opened));
      guard = new Guard(session.cluster, data);
      void guard.run().then((breach) => breach !== undefined && !isOver && say(violationText(breach)));
    }
    gap = await ended;
  } finally {
    guard?.end();
    await session.stop();
  }
  if (gap !== undefined) throw new UsageError(gapText(gap));
  say(line`\nAll processes have exited. The servers' data is in ${shownLine(data)}.`);
  return EXIT.pass;
}

function violationText(breach: Breach): Shown {
  return paragraph([
    fitted(shown(breachText(breach)), widthOf(process.stdout, process.env)),
    line`To see why, run this in another terminal:`,
    line`  npx raftlab live record live.jsonl`,
    line`  npx raftlab replay live.jsonl`,
  ]);
}

function gapText({ text, frames, todo }: Thrown): string {
  const [place = ""] = frames;
  const isOfService = labNames().some((lab) => lab === todo!.lab && labPart(lab).role !== "raft");
  const other = isOfService ? " If only the service is missing, run your Raft alone: raftlab live --lab 2c." : "";
  return `${text.replace(/^Todo: /, "Not written yet: ")} (${place.trim()}).${other}`;
}

async function started(session: Session, port: number, handlers: readonly Handler[]): Promise<number> {
  try {
    return await session.start(port, handlers);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    throw new UsageError(`Port ${port} is in use. Choose another one with --port.`);
  }
}

function greeting({ cluster, secret }: Session, { role }: Program, port: number): Shown {
  const own = cluster.servers.map(({ id, pid }) => line`${nameOf(id, cluster.size)} (process ${pid ?? 0})`);
  const ways =
    role === "kv"
      ? [line`  curl -X PUT localhost:${port}/kv/x -d hello`, line`  curl localhost:${port}/kv/x`]
      : [line`  curl localhost:${port}/log -d hello`, line`  curl localhost:${port}/log`];
  return paragraph([
    line`${counted(cluster.size, "server is running", "servers are running")}: ${shownLine(own.join(", "))}`,
    ...(role === "kv" || role === "raft" ? ways : []),
    line`Page: http://localhost:${port}/?secret=${shownLine(secret)}`,
    line`In another terminal: npx raftlab live kill S1. Press Ctrl-C to stop.`,
    line``,
  ]);
}

function newsLine({ atUs, server, what }: News, servers: number): Shown {
  const name = nameOf(server.id, servers);
  const prefixed = (text: Shown): Shown => line`${secondsOf(atUs)}  ${name} ${text}`;
  switch (what.kind) {
    case "state":
      return prefixed(server.isLeader ? line`is the leader in term ${server.term}` : line`is in term ${server.term}`);
    case "gone":
      return prefixed(line`is down (${shown(what.how)})`);
    case "log":
      return prefixed(line`prints: ${shown(what.text)}`);
    case "throw":
      return prefixed(shown([what.error.text, ...what.error.frames].join("\n")));
  }
}
