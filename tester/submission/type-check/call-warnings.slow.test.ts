import { kitRoot } from "../../base/kit-root";
import { DEMANDING } from "../../engine/runtime/lone-server.fixture";
import { MemoryTree } from "../memory-tree";
import { Sources } from "../sources";
import { findTypeErrors } from "./type-errors";

/** Returns the errors and warnings about these statements. */
function problemsIn(statements: string): string[] {
  const text = `import type { MethodName, Peer } from "raftlab";
    declare module "raftlab" { interface Callable { Raft: Raft } }
    export class Raft {
      term = 0;
      vote(args: { term: number }): boolean { return args.term > this.term; }
      tick(): void { this.term++; }
      idle(): void {}
      async run(peer: Peer, method: string, known: MethodName) { ${statements} }
    }`;
  const found = findTypeErrors(new Sources(new MemoryTree({ "raft.ts": text })), "raft", DEMANDING.replica, kitRoot());
  return [...found.diagnostics, ...found.warnings].map((problem) => problem.text);
}

test("call takes a name that is only known at run time", () => {
  const statements = `(await peer.call(method, {})).anything;
    (await peer.call<number>(method, {}))?.toFixed();
    await peer.call(\`Raft.\${method}\`, {});
    await peer.call(known, {});
    await peer.call<boolean>("Raft.vote", { term: 1 });
    await peer.call("KVServer.undeclared", {});
    const send = <Name extends MethodName>(name: Name) => peer.call(name, {} as never);`;
  expect(problemsIn(statements)).toEqual([]);
});

test("a helper can take the type of its name from call", () => {
  const statements = `type Name = Parameters<Peer["call"]>[0];
    const wrapped: Peer = { call: (name: MethodName, args: any): any => peer.call(name, args) };
    const narrow = (name: Name): MethodName => name;
    const send = <Own extends Name>(name: Own) => peer.call(name, {} as never);`;
  expect(problemsIn(statements)).toEqual([]);
});

test("call still checks a literal name, its argument and its reply", () => {
  const statements = `peer.call("Raft.vot", {});
    peer.call("vote", {});
    peer.call("Raft.vote", { term: "1" });
    (await peer.call("Raft.vote", { term: 1 }))?.granted;`;
  expect(problemsIn(statements)).toEqual([
    expect.stringMatching(/^calls "Raft.vot", but class Raft has no public method vot\b.*vote/),
    'calls "vote", but an RPC name must be a class in Callable, a dot and a public method',
    expect.stringContaining("'string' is not assignable to type 'number'"),
    expect.stringContaining("'granted' does not exist"),
  ]);
});

test("warns of a lost this, of numbers sorted as text, and of a wrong name beside a reply type", () => {
  expect(problemsIn('setTimeout(this.tick, 1); [this.term].sort(); peer.call<boolean>("Raft.vot", {});')).toEqual([
    "warning: tick is passed without binding this: write this.tick.bind(this)",
    expect.stringMatching(/^warning: sort\(\) compares numbers as text/),
    expect.stringMatching(/^warning: calls "Raft.vot", but class Raft has no public method/),
  ]);
});

test("warns of a lost this in each kind of callback", () => {
  const statements = "setInterval(this.tick, 1); await Promise.resolve().then(this.tick); [1].forEach(this.tick);";
  expect(problemsIn(statements)).toEqual(Array(3).fill(expect.stringContaining("without binding this")));
});

test("doesn't warn of their correct forms", () => {
  const statements = `setTimeout(this.idle, 1);
    setTimeout(this.tick.bind(this), 1);
    [1].forEach(this.tick, this);
    ((own: () => void) => own.call(this))(this.tick);
    this.vote = this.vote.bind(this);
    [{ term: 1 }].map(this.vote);
    const other = new Raft();
    [1].forEach(other.tick, other);
    new Map<string, () => void>().set("tick", this.tick).get("tick")!.call(this);
    console.log(this.tick);
    [method].sort();
    [1].sort((a, b) => a - b);
    new Int32Array(1).sort();`;
  expect(problemsIn(statements)).toEqual([]);
});

test("a helper that takes only some names doesn't make a method unknown", () => {
  const statements = 'const send = (name: "Raft.vote") => name; send("Raft.tick");';
  expect(problemsIn(statements)).toEqual([expect.stringMatching(/^error TS2345/)]);
});
