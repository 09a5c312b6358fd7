import { evaluateInChild } from "../child-realm.fixture";
import { serverWith, throwsIn, worthOf } from "../lone-server.fixture";

test("stack frames show the student's method, file and line", async () => {
  const server = await serverWith(
    `requestVote() { [1].map(() => this.inner()); }
     inner() { helper(); }
     async appendEntries() { await raftlab.sleep(5); await null; new Bad(); }`,
    {},
    "function helper() { throw new RangeError('deep'); } class Bad { constructor() { throw new Error('made'); } }",
  );
  expect(throwsIn(await server.request("Raft.requestVote"))).toEqual([
    {
      how: "throw",
      text: "RangeError: deep",
      frames: [
        "at helper (raft.ts:2:27)",
        "at Raft.inner (raft.ts:14:16)",
        "at raft.ts:13:38",
        "at Raft.requestVote (raft.ts:13:23)",
      ],
    },
  ]);
  await server.request("Raft.appendEntries");
  expect(throwsIn(await server.event("fire", 1))[0]?.frames).toEqual([
    "at new Bad (raft.ts:2:87)",
    "at Raft.appendEntries (raft.ts:15:66)",
  ]);
});

test("a class that mentions itself keeps its name", async () => {
  const server = await serverWith("requestVote() { throw new Error(Raft.name); }");
  expect(throwsIn(await server.request("Raft.requestVote"))).toMatchObject([
    { text: "Error: Raft", frames: [expect.stringMatching(/^at Raft\.requestVote /)] },
  ]);
});

test("a stack trace names no host or kit files", async () => {
  const stack = await worthOf("(() => { try { raftlab.todo('2a', 'x'); } catch (error) { return error.stack; } })()");
  expect(stack).toMatch(/^Todo: lab 2a: x is still to be written\n/);
  expect(stack).not.toMatch(/inside|node:|\/|realm/);
});

test("call site objects are inaccessible", async () => {
  const code = `(() => {
    const seen = [];
    for (const where of [Error, TypeError, globalThis]) {
      try { where.prepareStackTrace = (error, sites) => { seen.push(sites); return sites; }; } catch {}
    }
    try { globalThis.Error = { prepareStackTrace: (error, sites) => { seen.push(sites); } }; } catch {}
    try { Object.defineProperty(Error, "prepareStackTrace", { value: () => seen.push(1) }); } catch {}
    const { stack } = new TypeError("x");
    try { null.x; } catch (error) { error.stack; }
    return [typeof stack, seen.length];
  })()`;
  expect(await worthOf(code)).toEqual(["string", 0]);
});

test("deep recursion throws a RangeError that belongs to the submission", async () => {
  const server = await serverWith("requestVote() { return this.requestVote(); }");
  const [thrown] = throwsIn(await server.request("Raft.requestVote"));
  expect(thrown).toMatchObject({ how: "throw", text: "RangeError: Maximum call stack size exceeded" });
  expect(thrown!.frames.length).toBeLessThanOrEqual(12);
});

/**
 * Reads stack traces at the point of overflow and while unwinding, and counts the errors by the realm that they belong
 * to.
 */
const READS_STACKS_NEAR_OVERFLOW = `(() => {
  const found = { own: 0, foreign: 0, accessors: 0 };
  const note = (error) => {
    found[error instanceof RangeError ? "own" : "foreign"]++;
    const { get } = Object.getOwnPropertyDescriptor(error, "stack") ?? {};
    if (get !== undefined && !(get instanceof Function)) found.accessors++;
  };
  const reads = [() => new Error("x").stack, () => { const holder = {}; Error.captureStackTrace(holder); return holder.stack; }];
  let left = 0;
  const down = (read) => {
    try { down(read); } catch { left = 20; }
    if (left-- > 0) try { read(); } catch (error) { note(error); }
  };
  for (let size = 0; size < 60; size++) ((...padding) => down(reads[size % 2])).apply(null, Array(size));
  return { ...found, own: found.own > 60 };
})()`;

test("a stack overflow while reading a stack trace leaks no error from outside the realm", async () => {
  expect(await evaluateInChild(READS_STACKS_NEAR_OVERFLOW)).toEqual({ own: true, foreign: 0, accessors: 0 });
});

test("a stack overflow in the kit's functions leaks no error from outside the realm", async () => {
  const code = `(() => {
    const own = [];
    const dig = (what) => { try { what(); } catch (error) { own.push(error instanceof RangeError && error.constructor.constructor === Function); } };
    for (const use of [() => this.peers[0].call("Raft.requestVote", 1), () => this.persister.save("x"), () => console.log("x")]) {
      const deep = (n) => { use(); deep(n + 1); };
      dig(() => deep(0));
    }
    return own.every(Boolean) && own.length === 3;
  })()`;
  expect(await worthOf(code)).toBe(true);
});

test.each([
  ["Object.assign(new Error('a'), { name: 'MyError' })", "MyError: a"],
  ["new (class Custom extends Error { name = 'Custom' })('b')", "Custom: b"],
  ["new Error('')", "Error"],
  ["'text'", '"text", which is not an Error'],
  ["null", "null, which is not an Error"],
  ["Symbol('s')", "a symbol, which is not an Error"],
  ["Object.defineProperty(new Error('x'), 'message', { get() { throw 1; } })", "an object, which is not an Error"],
  ["Object.assign(new Error('x'), { stack: 5 })", "Error: x"],
])("throw %s is described", async (thrown, text) => {
  const server = await serverWith(`requestVote() { throw ${thrown}; }`);
  expect(throwsIn(await server.request("Raft.requestVote"))).toMatchObject([{ how: "throw", text }]);
});
