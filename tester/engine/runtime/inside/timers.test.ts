import { ofKind, serverWith, throwsIn } from "../lone-server.fixture";

test.each([
  ["setTimeout(f, 50)", 50_000],
  ["setTimeout(f, 1.5)", 1_500],
  ["setTimeout(f, 0.9)", 1_000],
  ["setTimeout(f, 1.0019)", 1_001],
  ["setTimeout(f, 2 ** 31 - 1)", 2_147_483_647_000],
  ["setTimeout(f, 2 ** 31)", 1_000],
  ["setTimeout(f)", 1_000],
  ["setTimeout(f, 0)", 1_000],
  ["setTimeout(f, -5)", 1_000],
  ["setTimeout(f, NaN)", 1_000],
  ["setTimeout(f, Infinity)", 1_000],
  ["setTimeout(f, '20')", 20_000],
  ["setInterval(f, 30)", 30_000],
  ["setImmediate(f)", 0],
  ["raftlab.sleep(7)", 7_000],
])("%s arms a timer", async (code, delayUs) => {
  const server = await serverWith(`requestVote() { const f = () => {}; ${code}; }`);
  expect(ofKind(await server.request("Raft.requestVote"), "arm")).toEqual([[1, delayUs]]);
});

test("a timer fires once, with its arguments", async () => {
  const server = await serverWith("begin() { setTimeout((...args) => console.log(...args), 5, 'a', 1); }");
  expect(ofKind(await server.event("fire", 1), "log")).toEqual([["log", "a 1"]]);
  expect(await server.event("fire", 1)).toEqual([]);
});

test("an interval arms itself again after each call, until it is cleared", async () => {
  const server = await serverWith(
    "begin() { let n = 0; const i = setInterval(() => { if (++n === 2) clearInterval(i); }, 5); }",
  );
  expect(await server.event("fire", 1)).toEqual([["arm", 2, 5000]]);
  expect(await server.event("fire", 2)).toEqual([]);
});

test("an interval that is waiting is cleared by its handle", async () => {
  const server = await serverWith(
    "begin() { this.i = setInterval(() => {}, 5); } requestVote() { clearInterval(this.i); }",
  );
  await server.event("fire", 1);
  expect(ofKind(await server.request("Raft.requestVote"), "disarm")).toEqual([[2]]);
  expect(await server.event("fire", 2)).toEqual([]);
});

test("clearing a timer cancels it once and affects nothing else", async () => {
  const server = await serverWith(
    "requestVote() { const t = setTimeout(() => {}, 5); for (const x of [t, t, 99, undefined, null, {}]) clearTimeout(x); }",
  );
  expect(await server.request("Raft.requestVote")).toEqual([
    ["arm", 1, 5000],
    ["disarm", 1],
    ["answer", 1, "null"],
  ]);
});

test("microtasks run within the event, in order with promises", async () => {
  const server = await serverWith(`requestVote() {
    Promise.resolve().then(() => console.log("first"));
    queueMicrotask(() => console.log("second"));
    console.log("at once");
  }`);
  const logs = ofKind(await server.request("Raft.requestVote"), "log").map(([, text]) => text);
  expect(logs).toEqual(["at once", "first", "second"]);
});

test("errors in timers and microtasks are reported with their stack frames", async () => {
  const server = await serverWith(`begin() { setTimeout(() => { this.fail(); }, 5); }
    fail() { throw new RangeError("in a timer"); }
    requestVote() { queueMicrotask(() => this.fail()); }`);
  const expected = {
    how: "throw",
    text: "RangeError: in a timer",
    frames: [expect.stringMatching(/^at Raft\.fail \(raft\.ts:14:20\)$/), expect.anything()],
  };
  expect(throwsIn(await server.event("fire", 1))).toEqual([expected]);
  expect(throwsIn(await server.request("Raft.requestVote"))).toEqual([expected]);
});

test("only an interval repeats, and only its own handle clears it", async () => {
  const server =
    await serverWith(`begin() { setInterval(console.log, 5, "a"); setImmediate(console.log, "b"); setTimeout(console.log, 5, "c"); }
    requestVote() { clearInterval(4); clearInterval("1"); }`);
  expect(await server.event("fire", 1)).toEqual([
    ["log", "log", "a"],
    ["arm", 4, 5_000],
  ]);
  expect(await server.event("fire", 2)).toEqual([["log", "log", "b"]]);
  expect(await server.event("fire", 3)).toEqual([["log", "log", "c"]]);
  expect(ofKind(await server.request("Raft.requestVote"), "disarm")).toEqual([]);
});

test("a callback must be a function", async () => {
  const server = await serverWith("requestVote(name) { globalThis[name](5); }");
  for (const name of ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"]) {
    expect(throwsIn(await server.request("Raft.requestVote", name))).toMatchObject([
      { text: `TypeError: ${name} needs a function to call` },
    ]);
  }
});

test("an interval that has repeated is traced to the method that set it", async () => {
  const server = await serverWith("begin() { setInterval(() => {}, 5); }");
  for (let timer = 1; timer <= 250; timer++) await server.event("fire", timer);
  expect(server.busyFrames()[0]).toContain("Raft.begin");
});

test("each kind of timer is cleared by its own handle, and then never runs", async () => {
  const server = await serverWith(`requestVote() {
    const [a, b, c] = [setTimeout, setImmediate, setInterval].map((set) => set(() => console.log("ran")));
    clearImmediate(b); clearTimeout(a); clearInterval(c); clearInterval(c);
  }`);
  expect(ofKind(await server.request("Raft.requestVote"), "disarm")).toEqual([[2], [1], [3]]);
  for (const timer of [1, 2, 3]) expect(await server.event("fire", timer)).toEqual([]);
});

test.each([
  "",
  "this.refresh = this.ref;",
  "t.refresh().unref();",
  "{ using held = t; t = held; }",
  "t = new DisposableStack().use(t);",
])("a handle is a number in every program: %s", async (code) => {
  const server = await serverWith(`run() { let t = setTimeout(Object); ${code} return typeof t + t; }`);
  expect(ofKind(await server.request("Raft.run"), "answer")).toEqual([[1, '"number1"']]);
});

test.each([
  "{ using a = set(), b = set(); see(a); see(b) }",
  "{ await using a = set(); using b = set(); see(a); see(b) }",
  "all: for (using a = set(), b = set(); ; ) { for (;;) { if (see(a) > 1) break all; see(b); continue all } }",
  "if (this) for (using a = set(), b = set(); see(a) < 2; ) see(b);",
  "for (using each of [set(), set()].reverse()) if (this) see(3 - each);",
  "if (this) for await (await using each of (0, [set(), set()].reverse())) see(3 - each);",
  "{ await using all = new AsyncDisposableStack(); see(all.use(set())); see(all.use(set())) }",
])("using clears each timer when its block ends: %s", async (code) => {
  const server = await serverWith(`async run() {
    const set = () => setTimeout(Object, 5), seen = [], see = (each) => seen.push(each);
    ${code}
    return seen.slice(0, 2);
  }`);
  const effects = await server.request("Raft.run");
  expect([ofKind(effects, "disarm"), ofKind(effects, "answer")]).toEqual([[[2], [1]], [[1, "[1,2]"]]]);
});

test("a timeout that has fired can be refreshed, until 1,000 more with its callback have fired", async () => {
  const server = await serverWith(`elect() {}
    begin() { setTimeout(this.elect.bind(this)); setTimeout(() => 0); for (let n = 0; n < 1002; n++) raftlab.sleep(1); }
    refresh(timer) { timer.refresh(); }`);
  await server.request("Raft.refresh", 3);
  for (const timer of [1, 2, 1005]) await server.event("fire", timer);
  for (let timer = 4; timer <= 1004; timer++) await server.event("fire", timer);
  const refreshes = async (timer: number) => ofKind(await server.request("Raft.refresh", timer), "arm").length;
  expect([await refreshes(1), await refreshes(2), await refreshes(3), await refreshes(5)]).toEqual([1, 1, 1, 1]);
  expect(throwsIn(await server.request("Raft.refresh", 4))[0].text).toContain("too long ago");
});
