/** Test fixtures: deliberately broken submissions. Each is the same idle program with a few parts replaced. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";

/** A program that implements the interface and does nothing. A submission omits a part by setting it to "". */
const BASE = {
  file: "raft.ts",
  /** Imports and statements before the class. */
  above: "",
  declaration: "export class Raft",
  /** The fields and the constructor. */
  setup: "",
  start: `
  start() {
    return { index: 0, term: 0, isLeader: false };
  }`,
  getState: `
  getState() {
    return { term: 0, isLeader: false };
  }`,
  requestVote: `
  requestVote(): object {
    return {};
  }`,
  appendEntries: `
  appendEntries(): object {
    return {};
  }`,
  kill: `
  kill() {}`,
  helpers: "",
  below: "",
};

const IMPORTS_PEER = `import type { Peer } from "raftlab";`;

/** A `getState` that passes in a single-server cluster. */
const LEADS_ALONE = `
  getState() {
    return { term: 1, isLeader: this.peers.length === 1 };
  }`;

const CHANGES: Readonly<Record<string, { about: string } & Partial<typeof BASE>>> = {
  "buffer-bomb": {
    about: "Hoards buffers, which are outside V8's heap.",
    setup: `
  private readonly log: Uint8Array[] = [];

  constructor() {
    setTimeout(() => this.fill(), 100);
  }`,
    helpers: `
  protected fill(): void {
    for (;;) this.log.push(new Uint8Array(16_777_216).fill(1));
  }`,
  },
  "call-storm": {
    about: "Answers each reply with another call, a thousand at a time.",
    above: IMPORTS_PEER,
    setup: `
  constructor(
    private readonly peers: readonly Peer[],
    me: number,
  ) {
    for (let i = 0; me === 0 && i < 1_000; i++) void this.poll();
  }`,
    helpers: `
  protected async poll(): Promise<never> {
    for (;;) await this.peers[0].call("Raft.appendEntries", {});
  }`,
  },
  "changed-command": {
    about: "Applies a different command from the one it was given.",
    above: `import type { ApplyCh, Json, Peer, Persister, StartResult } from "raftlab";`,
    setup: `
  private readonly log: Json[] = [];

  constructor(
    private readonly peers: readonly Peer[],
    me: number,
    persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {}`,
    start: `
  start(command: Json): StartResult {
    const index = this.log.push({ command, note: "wrapped" });
    setTimeout(() => this.applyCh.send({ index, command: this.log[index - 1] }), 10);
    return { index, term: 1, isLeader: true };
  }`,
    getState: LEADS_ALONE,
  },
  "clock-and-dice-at-module-level": {
    about: "Uses the simulated clock and random numbers at module level.",
    above: `
const bootedAt = new Date();
const dice = Math.random();
const id = crypto.randomUUID();`,
    setup: `
  constructor() {
    console.log(bootedAt.toISOString(), bootedAt.toLocaleString(), dice.toFixed(6), id);
  }`,
  },
  "dynamic-import": {
    about: "Loads a module while it runs.",
    setup: `
  constructor() {
    void import("node:fs");
  }`,
  },
  "endless-arrows": {
    about: "Waits for votes in a chain of promises made only of expressions, so no step is counted.",
    above: IMPORTS_PEER,
    setup: `
  private votes = 1;

  constructor(private readonly peers: readonly Peer[]) {
    setTimeout(() => void this.elect(), 150);
  }`,
    requestVote: `
  requestVote(): object {
    this.votes++;
    return {};
  }`,
    // With `void`, no promise waits for the next. Otherwise a fast machine would reach the memory limit first.
    helpers: `
  private readonly elect = (): Promise<void> =>
    Promise.resolve().then(() => (this.votes > this.peers.length / 2 ? undefined : void this.elect()));`,
  },
  "endless-loop": {
    about: "Waits for votes in a loop that never yields. A single server passes.",
    above: IMPORTS_PEER,
    setup: `
  private votes = 1;

  constructor(private readonly peers: readonly Peer[]) {
    if (peers.length > 1) setTimeout(() => this.elect(), 150);
  }`,
    getState: LEADS_ALONE,
    requestVote: `
  requestVote(): object {
    this.votes++;
    return {};
  }`,
    helpers: `
  protected elect(): void {
    while (this.votes <= this.peers.length / 2) {
      // a vote will surely come
    }
  }`,
  },
  "endless-loop-in-constructor": {
    about: "Never returns from its constructor.",
    setup: `
  constructor() {
    for (let term = 0; ; term++) if (term < 0) return;
  }`,
  },
  "endless-promises": {
    about: "Waits for votes by awaiting resolved promises.",
    above: IMPORTS_PEER,
    setup: `
  private votes = 1;

  constructor(private readonly peers: readonly Peer[]) {
    setTimeout(() => void this.elect(), 150);
  }`,
    requestVote: `
  requestVote(): object {
    this.votes++;
    return {};
  }`,
    helpers: `
  protected async elect(): Promise<void> {
    while (this.votes <= this.peers.length / 2) await Promise.resolve();
  }`,
  },
  "endless-promises-of-two": {
    about: "Polls whether it has won, awaiting only resolved promises.",
    above: IMPORTS_PEER,
    setup: `
  private votes = 1;

  constructor(private readonly peers: readonly Peer[]) {
    setTimeout(() => void this.elect(), 150);
  }`,
    requestVote: `
  requestVote(): object {
    this.votes++;
    return {};
  }`,
    helpers: `
  protected async elect(): Promise<void> {
    while (!(await this.hasWon())) await Promise.resolve();
  }

  private async hasWon(): Promise<boolean> {
    await Promise.resolve();
    return this.votes > this.peers.length / 2;
  }`,
  },
  "heap-bomb": {
    about: "Grows an array forever.",
    setup: `
  private readonly log: object[] = [];

  constructor() {
    setTimeout(() => this.fill(), 100);
  }`,
    helpers: `
  protected fill(): void {
    for (let index = 1; ; index++) this.log.push(new Array<number>(10_000).fill(index));
  }`,
  },
  "imports-fs": {
    about: "Keeps its state in a file.",
    above: `import { writeFileSync } from "fs";`,
    setup: `
  constructor() {
    writeFileSync("state.json", "{}");
  }`,
  },
  "log-flood": {
    about: "Prints without a pause.",
    setup: `
  constructor() {
    setInterval(() => this.report(), 10);
  }`,
    helpers: `
  protected report(): void {
    for (let i = 0; i < 100; i++) console.log("still a follower", i);
  }`,
  },
  "log-flood-in-one-event": {
    about: "Prints more in one event than anybody can read.",
    setup: `
  constructor() {
    setTimeout(() => this.report(), 100);
  }`,
    helpers: `
  protected report(): void {
    for (let i = 0; i < 10_000; i++) console.log("still a follower", i);
  }`,
  },
  "missing-export": {
    about: "Defines the class but doesn't export it.",
    declaration: "class Raft",
    below: `export const raft = new Raft();`,
  },
  "missing-file": {
    about: "Uses the wrong file name.",
    file: "my-raft.ts",
  },
  "missing-member": {
    about: "Has no getState and no kill.",
    getState: "",
    requestVote: "",
    appendEntries: "",
    kill: "",
  },
  "not-a-number": {
    about: "Sends NaN, computed from an unset field.",
    above: IMPORTS_PEER,
    setup: `
  private readonly nextIndex: number[] = [];

  constructor(private readonly peers: readonly Peer[]) {
    const prevLogIndex = this.nextIndex[1] - 1;
    setTimeout(() => void this.peers[1].call("Raft.appendEntries", { term: 1, prevLogIndex }), 100);
  }`,
  },
  "not-json": {
    about: "Sends a Map deep in its arguments.",
    above: IMPORTS_PEER,
    setup: `
  constructor(private readonly peers: readonly Peer[]) {
    const entries = [
      { term: 1, command: 7 },
      { term: 1, command: new Map([["x", 1]]) },
    ];
    setTimeout(() => void this.peers[0].call("Raft.appendEntries", { term: 1, entries }), 100);
  }`,
  },
  "process-exit": {
    about: "Tries to exit its process.",
    setup: `
  constructor() {
    process.exit(0);
  }`,
  },
  "process-exit-unchecked": {
    about: "Tries to exit its process, and evades the type check.",
    setup: `
  constructor() {
    const host = globalThis as unknown as { process: { exit(code: number): void } };
    setTimeout(() => host.process.exit(0), 50);
  }`,
  },
  "reply-not-json": {
    about: "Answers with a Set.",
    above: IMPORTS_PEER,
    setup: `
  constructor(private readonly peers: readonly Peer[]) {
    setTimeout(() => void this.peers[0].call("Raft.requestVote", { term: 1 }), 100);
  }`,
    requestVote: `
  requestVote(): object {
    return { voteGranted: true, voters: new Set([0, 1]) };
  }`,
  },
  "shared-references": {
    about: "Mutates objects after sending or applying them.",
    above: `import type { ApplyCh, Json, Peer, Persister, StartResult } from "raftlab";`,
    setup: `
  private readonly log: Json[] = [];

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const args = { entries: ["sent"] };
    if (me === 1) setTimeout(() => this.change(args), 100);
  }`,
    start: `
  start(command: Json): StartResult {
    const index = this.log.push(command);
    const msg = { index, command };
    this.applyCh.send(msg);
    msg.command = "changed after it was applied";
    return { index, term: 1, isLeader: true };
  }`,
    getState: LEADS_ALONE,
    appendEntries: `
  appendEntries(args?: { entries: string[] }): object {
    console.log("got", args);
    throw new Error(\`S\${this.me} has seen enough\`);
  }`,
    helpers: `
  protected change(args: { entries: string[] }): void {
    void this.peers[0].call("Raft.appendEntries", args);
    args.entries.push("changed after it was sent");
  }`,
  },
  "stack-overflow": {
    about: "Recurses forever.",
    setup: `
  constructor() {
    setTimeout(() => this.lastIndex(1), 100);
  }`,
    helpers: `
  protected lastIndex(from: number): number {
    return this.lastIndex(from + 1) + 1;
  }`,
  },
  "syntax-error": {
    about: "Lacks a closing parenthesis.",
    helpers: `
  protected isStale(term: number): boolean {
    return (term < 1;
  }`,
  },
  "throw-a-string": {
    about: "Throws a string instead of an Error.",
    setup: `
  constructor() {
    setTimeout(() => {
      throw "no quorum";
    }, 100);
  }`,
  },
  "throw-in-constructor": {
    about: "Reads a field of null.",
    above: `import type { Peer, Persister } from "raftlab";`,
    setup: `
  constructor(peers: readonly Peer[], me: number, persister: Persister) {
    const saved = JSON.parse(persister.readRaftState() ?? "null") as { term: number };
    this.follow(saved.term);
  }`,
    helpers: `
  protected follow(term: number): void {
    console.log("follower in term", term);
  }`,
  },
  "throw-in-handler": {
    about: "Throws in a handler. A single server passes.",
    above: IMPORTS_PEER,
    setup: `
  constructor(private readonly peers: readonly Peer[]) {
    if (peers.length > 1) setTimeout(() => void this.peers[0].call("Raft.requestVote", { term: 1 }), 100);
  }`,
    getState: LEADS_ALONE,
    requestVote: `
  requestVote(args?: { term: number; log?: number[] }): object {
    return { voteGranted: args!.log!.length > 0 };
  }`,
  },
  "throw-in-timer": {
    about: "Its ticker throws at the third tick.",
    setup: `
  private ticks = 0;

  constructor() {
    setInterval(() => this.tick(), 50);
  }`,
    helpers: `
  protected tick(): void {
    console.log("tick", ++this.ticks);
    if (this.ticks === 3) throw new RangeError("three ticks are enough");
  }`,
  },
  "timer-storm": {
    about: "Each timer sets two more, without a pause.",
    setup: `
  constructor() {
    setTimeout(() => this.retry(), 100);
  }`,
    helpers: `
  protected retry(): void {
    setTimeout(() => this.retry(), 0);
    setTimeout(() => this.retry(), 0);
  }`,
  },
  "todo-in-2b": {
    about: "Implements enough of 2a for a single server, and has a todo in 2b.",
    above: `import { todo, type Peer, type StartResult } from "raftlab";`,
    setup: `
  constructor(private readonly peers: readonly Peer[]) {}`,
    start: `
  start(): StartResult {
    return todo("2b", "Raft.start");
  }`,
    getState: LEADS_ALONE,
  },
  "type-error": {
    about: "Returns its term as a string, and calls a missing method.",
    getState: `
  getState() {
    return { term: "0", isLeader: false };
  }`,
    helpers: `
  protected becomeCandidate(): void {
    this.startElection();
  }`,
  },
  "unhandled-rejection": {
    about: "Starts an election that rejects, and never awaits it.",
    above: `import { sleep } from "raftlab";`,
    setup: `
  constructor() {
    void this.elect();
  }`,
    helpers: `
  protected async elect(): Promise<void> {
    await sleep(200);
    const votes = new Array<number>(await this.missing());
    console.log(votes);
  }

  protected async missing(): Promise<number> {
    await sleep(10);
    return -1;
  }`,
  },
  "unknown-method": {
    about: "Calls a method that doesn't exist.",
    above: IMPORTS_PEER,
    setup: `
  constructor(private readonly peers: readonly Peer[]) {
    setTimeout(() => void this.peers[1].call("Raft.requestVotes", { term: 1 }), 100);
  }`,
  },
  "wrong-state": {
    about: "Answers getState without a term.",
    getState: `
  getState() {
    return { isLeader: false } as unknown as { term: number; isLeader: boolean };
  }`,
  },
};

export const BAD_NAMES = Object.keys(CHANGES);

/** Returns the text of a bad submission's only file. */
function badSource(name: string): string {
  const parts = { ...BASE, ...CHANGES[name] };
  const { setup, start, getState, requestVote, appendEntries, kill, helpers } = parts;
  const members = [setup, start, getState, requestVote, appendEntries, kill, helpers].filter((text) => text !== "");
  const raft = `/** ${parts.about} */\n${parts.declaration} {${members.join("\n")}\n}`;
  return `${[parts.above.trim(), raft, parts.below].filter((text) => text !== "").join("\n\n")}\n`;
}

/** Writes a bad submission, and returns its folder. The path is the same each time, because messages quote it. */
export function badSubmission(name: string): string {
  if (!BAD_NAMES.includes(name)) throw new Error(`there is no bad submission "${name}"`);
  const folder = join(kitRoot(), ".raftlab", "wrong-submissions", name);
  const file = join(folder, CHANGES[name].file ?? BASE.file);
  const text = badSource(name);
  if (existsSync(file) && readFileSync(file, "utf8") === text) return folder;
  // Another suite may be reading the folder, so write the file atomically.
  const draft = `${folder}.${process.pid}`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(draft, text);
  renameSync(draft, file);
  return folder;
}
