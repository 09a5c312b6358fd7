/** Test helpers that compile a submission from source text, and run a single realm without a cluster. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Randomness } from "../sim/random";
import type { Thrown } from "../trace/event";
import { compile, type Compiled, type Role } from "../../submission/compiler/compile";
import type { Program } from "./program";
import type { ProtocolInterface } from "./entries";
import type { Boot, Effect, EventIn, Mailbox } from "./mailbox";
import { LoadedProgram, type Realm } from "./realm";
import { toThrown } from "./thrown";
import { endOfEvent } from "../../base/platform/end-of-event";
import keyValue from "../../../labs/shared/key-value";

/** The protocol interface that the starter implements. */
export const DEMANDING: ProtocolInterface = {
  name: "raft",
  replica: {
    file: "raft.ts",
    className: "Raft",
    field: "raft",
    fields: ["currentTerm", "votedFor", "commitIndex", "matchIndex", "role", "state"],
    log: "log",
    handlers: ["requestVote", "appendEntries"],
    others: { Proxima: ["ascend", "descend"] },
  },
};

/** The starter's key/value service. */
export const KEY_VALUE = keyValue.interface;

/** Writes files to a temporary folder, calls `use`, and then deletes the folder. */
export async function withFolder<T>(files: Record<string, string>, use: (dir: string) => T | Promise<T>): Promise<T> {
  const dir = mkdtempSync(join(tmpdir(), "submission-"));
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(dir, name)), { recursive: true });
      writeFileSync(join(dir, name), text);
    }
    return await use(dir);
  } finally {
    rmSync(dir, { recursive: true });
  }
}

export function compileFiles(files: Record<string, string>, role: Role = "raft"): Promise<Compiled> {
  return withFolder(files, (dir) => compile(dir, role === "raft" ? role : KEY_VALUE, DEMANDING));
}

/** Compiles the files, and throws if they have errors. */
export async function programOf(files: Record<string, string>, role: Role = "raft"): Promise<Program> {
  const compiled = await compileFiles(files, role);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  return compiled.program;
}

/**
 * Returns a minimal valid raft.ts. `members` override the default members, and the constructor ends by calling
 * `begin()`.
 */
export function raftWith(members: string, top = ""): string {
  return `import * as raftlab from "raftlab";
${top}
export class Raft {
  constructor(peers, me, persister, applyCh) {
    Object.assign(this, { peers, me, persister, applyCh });
    this.begin?.();
  }
  start(command) { return { index: 1, term: 1, isLeader: true }; }
  getState() { return { term: 0, isLeader: false }; }
  kill() {}
  requestVote(args) { return args; }
  appendEntries(args) { return args; }
  ${members}
}`;
}

/** An arbitrary random source. */
const ENTROPY = new Randomness(1).entropy(0, 1);

/** One realm, with a clock that the test controls. */
export class LoneServer {
  private readonly realm: Realm;
  nowUs = 0;

  constructor(program: Program | LoadedProgram) {
    this.realm = (program instanceof LoadedProgram ? program : new LoadedProgram(program)).realm();
  }

  /** Delivers one event, and returns its effects. */
  async event(...event: EventIn): Promise<Effect[]> {
    this.realm.deliver(this.nowUs, event);
    await endOfEvent();
    return this.realm.collect();
  }

  boot(boot: Partial<Boot> = {}): Promise<Effect[]> {
    const whole: Boot = { role: "raft", servers: 3, me: 0, dice: ENTROPY, maxRaftState: -1, ...boot };
    return this.event("boot", JSON.stringify(whole));
  }

  /** Returns the Raft fields that have changed. */
  inspect(): string {
    return this.realm.inspect();
  }

  /** Returns the stack frames that most recently kept the server busy. */
  busyFrames(): string[] {
    return this.realm.busyFrames();
  }

  /** Delivers a request for `method`, and returns the effects. */
  request(method: string, args: unknown = null): Promise<Effect[]> {
    return this.event("request", 1, method, JSON.stringify(args));
  }
}

/** Boots a server whose Raft class has these members, and discards the effects of the boot. */
export async function serverWith(members: string, boot: Partial<Boot> = {}, top = ""): Promise<LoneServer> {
  const server = new LoneServer(await programOf({ "raft.ts": raftWith(members, top) }));
  await server.boot(boot);
  return server;
}

/** Evaluates an expression in a realm, with the Raft as `this`. Returns its value after a round trip through JSON. */
export async function worthOf(expression: string, boot: Partial<Boot> = {}): Promise<unknown> {
  const server = await serverWith(`requestVote() { return [(${expression}) ?? null]; }`, boot);
  const effects = await server.request("Raft.requestVote");
  const [answer] = ofKind(effects, "answer");
  if (answer === undefined) throw new Error(JSON.stringify(effects));
  return (JSON.parse(answer[1]) as unknown[])[0];
}

/** The fields of an effect, after its kind. */
type FieldsOf<E> = E extends readonly [unknown, ...infer F] ? F : never;

/** Returns the fields of each effect of the given kind. */
export function ofKind<K extends Effect[0]>(
  effects: readonly Effect[],
  kind: K,
): FieldsOf<Extract<Effect, readonly [K, ...unknown[]]>>[] {
  return effects.filter(([found]) => found === kind).map(([, ...fields]) => fields) as never;
}

/** Returns the errors among the effects. */
export function throwsIn(effects: readonly Effect[]): Thrown[] {
  return effects.filter((effect) => effect[0] === "throw").map(toThrown);
}

/** Boots a realm, fires its timers until none is left, and returns what it printed. */
export async function printedIn(realm: Mailbox): Promise<string[]> {
  const printed: string[] = [];
  const dueUs = new Map<number, number>();
  const deliver = async (nowUs: number, event: EventIn) => {
    realm.deliver(nowUs, event);
    await endOfEvent();
    const effects = realm.collect();
    if (throwsIn(effects).length > 0) throw new Error(JSON.stringify(throwsIn(effects)));
    printed.push(...ofKind(effects, "log").map(([, text]) => text));
    for (const [timer, delayUs] of ofKind(effects, "arm")) dueUs.set(timer, nowUs + delayUs);
    for (const [timer] of ofKind(effects, "disarm")) dueUs.delete(timer);
  };
  await deliver(0, ["boot", JSON.stringify({ role: "raft", servers: 1, me: 0, dice: ENTROPY })]);
  while (dueUs.size > 0) {
    const [[timer, atUs]] = [...dueUs].sort(([, a], [, b]) => a - b);
    if (atUs > 10_000_000) throw new Error("a long timer wasn't canceled");
    dueUs.delete(timer);
    await deliver(atUs, ["fire", timer]);
  }
  return printed;
}
