/** The work of each step of Lab 3. The steps are undone from the last to the first, so read this file upward. */
import { editsOf, type Edit, type StepWork, type WorkByLab } from "./step-work";

const { swap, drop, rewrite, dropMethods } = editsOf("server.ts");
const clerk = editsOf("client.ts");
const raft = editsOf("raft.ts");

const unwritten = (lab: string, method: string): Edit =>
  rewrite(method, `return todo("${lab}", "KVServer.${method}");`);

const operations: StepWork = {
  undo: [
    swap("void this.applyAll();", `todo("3a", "the constructor of KVServer");`),
    unwritten("3a", "operate"),
    ...dropMethods("applyAll", "apply", "execute", "answer"),
  ],
  mistakes: {
    "clerk-stays-with-one-server": [clerk.drop("this.leader = (this.leader + 1) % this.servers.length;")],
    "append-overwrites": [swap("before + value", "value")],
    "handler-never-woken": [drop("this.answer(msg.index, operation, value);")],
    "missing-key-is-undefined": [swap(`this.store.get(key) ?? ""`, "this.store.get(key)!")],
  },
};

const waitsForHeartbeat = raft.swap("this.replicateToAll();\n    return", "return");

const speed: StepWork = {
  undo: [waitsForHeartbeat],
  mistakes: {
    "clerk-pauses-first": [
      clerk.swap("const reply = await", "await sleep(ROUND_PAUSE_MS);\n      const reply = await"),
    ],
    "apply-loop-sleeps": [swap("this.apply(msg);", "await sleep(50);\n      this.apply(msg);")],
  },
};

const retries: StepWork = {
  undo: [
    rewrite(
      "execute",
      `const before = this.store.get(key) ?? "";
    if (op !== "get") this.store.set(key, op === "put" ? value : before + value);
    return before;`,
    ),
  ],
  mistakes: {
    "retry-has-a-new-number": [
      clerk.swap("this.ask(operation)", "this.ask({ ...operation, request: ++this.request })"),
    ],
    "clerks-share-an-id": [clerk.swap("crypto.randomUUID()", `"clerk"`)],
    "only-the-last-is-a-duplicate": [swap("request > (this", "request !== (this")],
  },
};

const trustsTheIndex = swap("waiter.clerk === clerk && waiter.request === request", "true");
const waitsForever = [
  drop("if (this.waiters.size === 1) void this.watchLeadership();"),
  clerk.swap("Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)])", "call"),
];

const leaderChanges: StepWork = {
  undo: [trustsTheIndex, ...waitsForever, ...dropMethods("watchLeadership", "dismissAll")],
  mistakes: {
    "trusts-the-index": [trustsTheIndex],
    "waits-forever": waitsForever,
    "reads-locally": [
      swap(
        "const { index, term, isLeader }",
        `if (operation.op === "get" && this.raft.getState().isLeader) return { status: "ok", value: this.execute(operation) };
    const { index, term, isLeader }`,
      ),
    ],
  },
};

const kill: StepWork = {
  undo: [rewrite("kill", `this.raft.kill();\n    todo("3a", "KVServer.kill");`)],
  mistakes: { "raft-lives-on": [drop("this.raft.kill();")] },
};

const neverTaken = drop("this.raft.snapshot(msg.index, this.makeSnapshot());");
const deliveryIgnored = drop("this.readSnapshot(msg.snapshot);");

const snapshots: StepWork = {
  undo: [
    swap("ApplyChannel, sleep,", "ApplyChannel, sleep, todo,"),
    neverTaken,
    deliveryIgnored,
    unwritten("3b", "makeSnapshot"),
    unwritten("3b", "readSnapshot"),
  ],
  mistakes: {
    "delivery-ignored": [deliveryIgnored],
    "map-saved-as-json": [swap("[...this.store]", "this.store")],
    "not-read-at-startup": [drop("if (snapshot !== undefined) this.readSnapshot(snapshot);")],
  },
};

const clerksNotRestored = drop("this.lastRequest = new Map(saved.lastRequest);");

const completeSnapshots: StepWork = {
  undo: [clerksNotRestored, drop(", lastRequest: [...this.lastRequest]")],
  mistakes: {
    "clerks-not-restored": [clerksNotRestored],
    "clerks-restored-only-at-startup": [
      swap("this.lastRequest = new Map(saved", "if (this.lastRequest.size === 0) this.lastRequest = new Map(saved"),
    ],
  },
};

export const serviceWork: WorkByLab = {
  "3a": [operations, speed, retries, leaderChanges, kill],
  "3b": [snapshots, completeSnapshots],
};
