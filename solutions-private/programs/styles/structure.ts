/** Styles with a different structure: they differ in what is asynchronous and in which state is visible from outside. */
import { styles as variants } from "../variants/styles";
import { beforeClass } from "./edges";
import { LAB_2, type Style } from "./style";

/** The bank's correct programs that are also small changes to the reference. */
const known: readonly Style[] = variants
  .filter(({ name }) => ["votes-by-promise", "calls-itself"].includes(name))
  .map((variant) => ({ ...variant, labs: LAB_2 }));

export const structureStyles: readonly Style[] = [
  {
    name: "ticker",
    way: "A ticker checks every 15 ms whether an election or a heartbeat is due.",
    labs: LAB_2,
    changes: [
      beforeClass(`
const TICK_MS = 15;

/** What waits, and until when. The ticker runs while there is any. */
const alarms = new Map<number, { dueMs: number; ring: () => void }>();
let alarmsSet = 0;
let isTicking = false;

function tick(): void {
  for (const [id, { dueMs, ring }] of [...alarms]) {
    if (performance.now() < dueMs || !alarms.delete(id)) continue;
    ring();
  }
  isTicking = alarms.size > 0;
  if (isTicking) globalThis.setTimeout(tick, TICK_MS);
}

function setTimeout(ring: () => void, delayMs: number): number {
  if (!isTicking) globalThis.setTimeout(tick, TICK_MS);
  isTicking = true;
  alarms.set(++alarmsSet, { dueMs: performance.now() + delayMs, ring });
  return alarmsSet;
}

function clearTimeout(id: number | undefined): void {
  if (id !== undefined) alarms.delete(id);
}`),
    ],
  },
  {
    name: "no-classes",
    way: "A server's state is in closures. The object that the kit holds has only methods.",
    labs: LAB_2,
    changes: [
      beforeClass(`
type Methods = "start" | "getState" | "snapshot" | "kill" | "requestVote" | "appendEntries" | "installSnapshot";
export type Raft = Pick<Server, Methods>;

function newRaft(...args: ConstructorParameters<typeof Server>): Raft {
  const server = new Server(...args);
  return {
    start: (command) => server.start(command),
    getState: () => server.getState(),
    snapshot: (index, snapshot) => server.snapshot(index, snapshot),
    kill: () => server.kill(),
    requestVote: (args) => server.requestVote(args),
    appendEntries: (args) => server.appendEntries(args),
    installSnapshot: (args) => server.installSnapshot(args),
  };
}

/** \`new Raft(…)\` gives what the function returns. */
export const Raft = function (...args: ConstructorParameters<typeof Server>): Raft {
  return newRaft(...args);
} as unknown as new (...args: ConstructorParameters<typeof Server>) => Raft;`),
      { find: `export class Raft {`, replace: `class Server {` },
    ],
  },
  ...known,
];
