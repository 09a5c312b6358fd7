/**
 * Tests the operating system's sandbox without a realm. A stub of child.js plays a submission that has escaped its
 * realm.
 */
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { BUILT, builtPath } from "../../base/outputs";
import { compile } from "../gate/compile";
import { limitsOf } from "../limits";
import { outcomeWith } from "../result.fixture";
import { ChildRunner, type ChildEnding } from "../child/child-runner";
import { NAMED, PROGRAM, REQUEST } from "../child/stub.fixture";
import { ToyFolders, toyRaft } from "../toy.fixture";
import { Typecheck } from "../gate/typecheck";
import { runCommand } from "./child-command";
import { fillSandboxCache } from "./sandbox-cache";
import type { Sandbox } from "./sandbox";
import { findStrictSandbox } from "./self-test";
import { testIf } from "../../dev/skip.fixture";

const found = findStrictSandbox();
const strict = "sandbox" in found ? found.sandbox : undefined;
/** These tests are skipped if the machine has no strict sandbox. */
const testStrict = testIf(strict !== undefined, "no bubblewrap");
if (strict === undefined) process.stdout.write("skipped: no bubblewrap\n");

const root = mkdtempSync(join(tmpdir(), "kit-"));
// When started by root, strict children run as `nobody`, and need access to this folder.
chmodSync(root, 0o755);
afterAll(() => rmSync(root, { recursive: true }));

/** Returns a kit whose child runs `code` for each request. `say(message)` sends a message to the parent. */
function kitWith(code: string): string {
  const kit = mkdtempSync(join(root, "kit-"));
  mkdirSync(join(kit, BUILT));
  chmodSync(kit, 0o755);
  writeFileSync(join(kit, "package.json"), "{}");
  writeFileSync(
    join(kit, builtPath("child.js")),
    `const fs = require("fs");
     if (process.argv[2] === "self-test") process.exit();
     const parent = { write: (data) => fs.writeSync(3, data) };
     const say = (message) => parent.write(JSON.stringify(message) + "\\n");
     const can = (what) => { try { return what() ?? true; } catch (error) { return false; } };
     let text = "";
     fs.createReadStream("", { fd: 3 }).on("data", (chunk) => {
       text += chunk;
       if (text.split("\\n").length > 2) { text = ""; ${code} }
     });`,
  );
  return kit;
}

const LIMITS = limitsOf(512);

async function ask(code: string, sandbox: Sandbox, prepare?: (kit: string) => void): Promise<ChildEnding> {
  const kit = kitWith(code);
  prepare?.(kit);
  const runner = new ChildRunner(PROGRAM, "plain", { kit, confinement: { sandbox, limits: LIMITS } });
  try {
    return await runner.run(REQUEST);
  } finally {
    runner.stop();
  }
}

/** Returns a stub's findings, which it sends as a fault message. */
async function outputOf(
  code: string,
  sandbox: Sandbox,
  prepare?: (kit: string) => void,
): Promise<Record<string, unknown>> {
  const ending = await ask(
    `(async () => { const r = {}; ${code}; say({ kind: "fault", text: JSON.stringify(r) }); })()`,
    sandbox,
    prepare,
  );
  if (ending.kind !== "fault") throw new Error(JSON.stringify(ending));
  return JSON.parse(ending.text) as Record<string, unknown>;
}

const CANARY = join(root, "canary");
const FILES = `
  r.reads = can(() => fs.readFileSync("/etc/passwd", "utf8").length > 0);
  r.lists = can(() => fs.readdirSync(${JSON.stringify(root)}).length > 0);
  r.writes = can(() => fs.writeFileSync(${JSON.stringify(CANARY)}, "x"));
  r.spawns = can(() => require("child_process").spawnSync("true").error === undefined);
  r.works = can(() => new (require("worker_threads").Worker)("1", { eval: true }));
  r.variables = Object.keys(process.env).sort().join();`;

test("control: without a sandbox, the stub can access files and spawn processes", async () => {
  expect(await outputOf(FILES, { kind: "none" })).toMatchObject({
    reads: true,
    lists: true,
    writes: true,
    spawns: true,
  });
  rmSync(CANARY);
});

test("the process sandbox blocks files, subprocesses, threads and the host's environment", async () => {
  const expected = { reads: false, lists: false, writes: false, spawns: false, works: false, variables: "LC_ALL,TZ" };
  expect(await outputOf(FILES, { kind: "process" })).toEqual(expected);
  expect(readdirSync(root)).not.toContain("canary");
});

function fillCache(kit: string): void {
  copyFileSync(join(kitRoot(), builtPath("sandboxed-start.js")), join(kit, builtPath("sandboxed-start.js")));
  fillSandboxCache(runCommand(kit, ["self-test"], { heapMb: 2 * LIMITS.heapMb }));
  fillSandboxCache(runCommand(kit, ["self-test"], LIMITS));
}

const CACHE = `
  const cache = __filename + "-" + process.version + "-${LIMITS.heapMb}.code";
  const cachedData = require("v8").deserialize(fs.readFileSync(cache).subarray(20)).get("child.js").code;
  const text = require("module").wrap(fs.readFileSync(__filename, "utf8"));
  r.isUsed = new Error().stack.includes(" child.js:");
  r.isRejected = new (require("vm").Script)(text, { cachedData }).cachedDataRejected;
  r.revealsPath = cachedData.includes(require("path").basename(__dirname));
  r.writes = can(() => fs.appendFileSync(cache, "x"));
  r.removes = can(() => fs.unlinkSync(cache));`;

test.each([{ kind: "process" }, ...(strict === undefined ? [] : [strict])] as const)(
  "$kind: a child starts from its code cache, and can't change it",
  async (sandbox) => {
    const expected = { isUsed: true, isRejected: false, revealsPath: false, writes: false, removes: false };
    expect(await outputOf(CACHE, sandbox, fillCache)).toEqual(expected);
  },
);

/** Tries every way that Node has to start a process, as a fork bomb would, and records in `r` which ones worked. */
const FORKS = `
  const empty = { file: "/bin/true", args: ["true"], stdio: [{ type: "ignore" }], envPairs: [] };
  const internal = (name) => process.binding(name);
  r.spawn = await new Promise((resolve) => {
    try { require("child_process").spawn("true").on("spawn", () => resolve(true)).on("error", () => resolve(false)); }
    catch { resolve(false); }
  });
  r.fork = can(() => require("child_process").fork("/dev/null").pid > 0);
  r.shell = can(() => { require("child_process").execSync("true"); });
  r.builtin = can(() => process.getBuiltinModule("child_process").spawnSync("true").error === undefined);
  r.bindingSync = can(() => !internal("spawn_sync").spawn(empty).error);`;
/** Another way to start a process. Node aborts if this call is permitted, because it expects different arguments. */
const BY_WRAP = `r.bindingWrap = can(() => new (internal("process_wrap").Process)().spawn(empty) === 0);`;

test.each([{ kind: "process" }, ...(strict === undefined ? [] : [strict])] as const)(
  "$kind: every attempt to fork is blocked",
  async (sandbox) => {
    const ways = await outputOf(FORKS + BY_WRAP, sandbox);
    expect(Object.keys(ways).length).toBe(6);
    expect(Object.entries(ways).filter(([, works]) => works)).toEqual([]);
  },
);

test("control: without a sandbox, forking works", async () => {
  expect(await outputOf(FORKS, { kind: "none" })).toMatchObject({
    spawn: true,
    fork: true,
    shell: true,
    bindingSync: true,
  });
});

const MACHINE = `
  r.pid = process.pid;
  r.user = process.getuid();
  r.processes = can(() => fs.readdirSync("/proc").filter((name) => /^\\d+$/.test(name)).length);
  r.kills = can(() => process.kill(${process.pid}, 0));
  r.network = await new Promise((resolve) => {
    const socket = require("net").connect(PORT, "127.0.0.1", () => resolve(true));
    socket.on("error", () => resolve(false));
  });`;

test("the process sandbox blocks the network", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const code = MACHINE.replace("PORT", String((server.address() as { port: number }).port));
  try {
    expect(await outputOf(code, { kind: "none" })).toMatchObject({ network: true });
    expect(await outputOf(code, { kind: "process" })).toMatchObject({ network: false });
  } finally {
    server.close();
  }
});

testStrict("strict: nobody, in a world of its own, without network or other processes", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const port = String((server.address() as { port: number }).port);
  const code = FILES + MACHINE.replace("PORT", port);
  try {
    expect(await outputOf(MACHINE.replace("PORT", port), { kind: "none" })).toMatchObject({
      kills: true,
      network: true,
    });
    expect(await outputOf(code, strict!)).toMatchObject({
      reads: false,
      lists: false,
      writes: false,
      spawns: false,
      works: false,
      kills: false,
      network: false,
      pid: 1,
      user: 65_534,
    });
  } finally {
    server.close();
  }
});

testStrict("strict: an endless loop and a memory bomb end, though its process is not our child", async () => {
  expect(await ask("for (;;);", strict!)).toMatchObject({ kind: "cpu" });
  const bomb = "const all = []; for (;;) all.push(Buffer.alloc(10_000_000, 1));";
  expect(["memory", "died"]).toContain((await ask(bomb, strict!)).kind);
});

const REPLY = { kind: "reply", reply: { outcome: outcomeWith({ ...NAMED, verdict: "pass" }) }, residentMb: 50 };

test.each([
  ["no JSON", `parent.write("pass\\n")`, "a message isn't valid JSON"],
  ["an unknown kind", `say({ kind: "pass" })`, expect.stringMatching(/^message\.kind: /)],
  [
    "another run",
    `say(${JSON.stringify(REPLY).replaceAll("/1", "/2")})`,
    "the reply is not for the run 2a/lone-server/1",
  ],
  [
    "a verdict that is none",
    `say(${JSON.stringify(REPLY).replace('"pass"', '"full marks"')})`,
    expect.stringMatching(/^message\.reply\.outcome\.verdict: /),
  ],
  [
    "a failure without a law",
    `say(${JSON.stringify(REPLY).replace('"pass"', '"fail"')})`,
    "verdict and violation contradict each other",
  ],
  ["an end of its own", `process.exit(0)`, "exit code 0"],
])("a child that sends %s is treated as crashed", async (_what, code, how) => {
  expect(await ask(code, { kind: "process" })).toEqual({ kind: "died", how });
});

test("unknown fields in a reply are dropped", async () => {
  const forged = JSON.stringify(REPLY).replace('"outcome":{', '"outcome":{"__proto__":{"polluted":1},"points":100,');
  const ending = await ask(`parent.write(${JSON.stringify(`${forged}\n`)})`, { kind: "process" });
  expect(ending).toMatchObject({ kind: "reply", reply: { outcome: outcomeWith({ ...NAMED, verdict: "pass" }) } });
  expect(Object.keys((ending as { reply: { outcome: object } }).reply.outcome)).not.toContain("points");
});

test("an endless message is rejected as too long", async () => {
  const code = "for (;;) parent.write(Buffer.alloc(1_000_000, 120));";
  expect(await ask(code, { kind: "process" })).toMatchObject({
    kind: "died",
    how: "it sent a message that is too long",
  });
});

test("every sandbox reports the same type errors and contract violations", async () => {
  const folders = new ToyFolders();
  const impl = folders.add(toyRaft("this.missing();").replace("getState(): RaftState", "getState(): string"));
  const sandboxes: Sandbox[] = [{ kind: "none" }, { kind: "process" }, ...(strict === undefined ? [] : [strict])];
  const all = await Promise.all(sandboxes.map((sandbox) => new Typecheck(impl, "raft", sandbox).problems));
  folders.remove();
  expect(all[0].map(({ text }) => text).join()).toContain("Raft.getState must be () => RaftState, but is () => string");
  for (const problems of all) expect(problems).toEqual(all[0]);
});

testStrict("the same run in every sandbox", async () => {
  const folders = new ToyFolders();
  const compiled = await compile(
    folders.add(
      toyRaft("setInterval(() => void peers[me].call('Raft.requestVote', [Math.random(), Date.now()]), 50);"),
    ),
    "raft",
  );
  folders.remove();
  if (!compiled.ok) throw new Error("the toy doesn't compile");
  const hashes: (string | undefined)[] = [];
  for (const sandbox of [{ kind: "none" }, { kind: "process" }, strict!] as const) {
    for (const mode of ["plain", "announced"] as const) {
      const runner = new ChildRunner(compiled.program, mode, { confinement: { sandbox, limits: limitsOf(1_024) } });
      const ending = await runner.run(REQUEST);
      runner.stop();
      hashes.push(
        ending.kind === "reply" ? `${ending.reply.outcome.verdict} ${ending.reply.outcome.traceHash}` : undefined,
      );
    }
  }
  expect(hashes[0]).toMatch(/^fail [0-9a-f]{64}$/);
  expect(new Set(hashes).size).toBe(1);
});
