/** Tests whether the submission or the machine is blamed when a child process exits without replying. */
import { BUILT, builtPath } from "../../base/outputs";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GivenUp, KitError } from "../../base/fault";
import { limitsOf } from "../limits";
import { Pool } from "./pool";
import { outcomeWith } from "../result.fixture";
import { ChildRunner, type ChildEnding } from "./child-runner";
import { QUICK_FOLLOW_UPS } from "./child-messages";
import { NAMED, PROGRAM, REQUEST } from "./stub.fixture";

const root = mkdtempSync(join(tmpdir(), "kit-"));
afterAll(() => rmSync(root, { recursive: true }));

const PASSED = outcomeWith({ ...NAMED, verdict: "pass" });
const CONFINEMENT = { sandbox: { kind: "none" }, limits: limitsOf(512) } as const;

const ANSWERS_CONTROL = `say(${JSON.stringify({
  kind: "reply",
  reply: { outcome: { ...PASSED, lab: "control", scenario: "control", token: "control/control/1" } },
  residentMb: 50,
})});`;

/** Returns a kit whose child process runs `code` for each request, or `selfTest` for a run without the submission. */
function kitWith(code: string, selfTest = ANSWERS_CONTROL): string {
  const kit = mkdtempSync(join(root, "kit-"));
  mkdirSync(join(kit, BUILT));
  writeFileSync(join(kit, "package.json"), "{}");
  writeFileSync(
    join(kit, builtPath("child.js")),
    `const parent = new (require("net").Socket)({ fd: 3 });
     const say = (message) => parent.write(JSON.stringify(message) + "\\n");
     let text = "";
     parent.on("data", (chunk) => {
       text += chunk;
       if (text.split("\\n").length <= 2) return;
       if (text.includes('"lab":"control"')) { ${selfTest} } else { text = ""; ${code} }
     });`,
  );
  return kit;
}

/** Returns the pool's result for a run. */
async function runInPool(
  code: string,
  selfTest?: string,
): Promise<{ verdict: string; what?: string | undefined } | string> {
  const pool = new Pool(PROGRAM, 1, CONFINEMENT, kitWith(code, selfTest));
  try {
    const { outcome } = await pool.run(REQUEST);
    return { verdict: outcome.verdict, what: outcome.violation?.what };
  } catch (error) {
    if (error instanceof KitError) return error.message;
    throw error;
  } finally {
    pool.close();
  }
}

/** Returns how a child process that runs `code` ends. */
async function ending(code: string): Promise<ChildEnding> {
  const runner = new ChildRunner(PROGRAM, "plain", { kit: kitWith(code), confinement: CONFINEMENT });
  try {
    return await runner.run(REQUEST);
  } finally {
    runner.stop();
  }
}

test.each([
  ["breaks down", "process.abort();", "SIGABRT"],
  ["is hit by the engine's own error", "process.kill(process.pid, 'SIGSEGV');", "SIGSEGV"],
  ["ends by itself", "process.exit(0);", "exit code 0"],
  ["ends with an error", "process.exit(7);", "exit code 7"],
  ["answers nonsense", "parent.write('full marks\\n');", "a message isn't valid JSON"],
])("a run fails if its child process %s twice but works without the submission", async (_what, code, how) => {
  expect(await runInPool(code)).toEqual({
    verdict: "fail",
    what: `The process running the submission crashed twice on this run (${how}).`,
  });
});

test("a crashing child's stderr doesn't leak into the result", async () => {
  const judgement = await runInPool("process.stderr.write('/home/ada: secret\\n', () => process.abort());");
  expect(JSON.stringify(judgement)).not.toContain("secret");
});

test("it is a machine error if the child also fails without the submission", async () => {
  expect(await runInPool("process.abort();", "process.exit(1);")).toMatch(
    /^a child process exited twice without replying/,
  );
});

test("it is a machine error if every child exits silently, as during a build of the kit", async () => {
  expect(await runInPool("process.exit(0);", "process.exit(0);")).toMatch(
    /^a child process exited twice without replying/,
  );
});

test.each(["SIGKILL", "SIGTERM", "SIGHUP"])("an external %s is a machine error", async (signal) => {
  expect(await runInPool(`process.kill(process.pid, "${signal}");`)).toBe(
    `a child process exited twice without replying (${signal})`,
  );
});

test("SIGKILL after heavy memory use counts as running out of memory", async () => {
  const kill = `setTimeout(() => process.kill(process.pid, "SIGKILL"), 1_500);`;
  expect(await ending(`globalThis.all = Buffer.alloc(300_000_000, 1); ${kill}`)).toMatchObject({ kind: "memory" });
  expect(await ending(kill)).toMatchObject({ kind: "killed" });
});

test("an inspected run gets more CPU time than a plain one", async () => {
  const reply = JSON.stringify({ kind: "reply", reply: { outcome: PASSED }, residentMb: 50 });
  const slow = `const before = process.cpuUsage();
    for (let used = 0; used < 1_200_000; ) {
      const { user, system } = process.cpuUsage(before);
      used = user + system;
    }
    say(${reply});`;
  const runner = new ChildRunner(PROGRAM, "plain", { kit: kitWith(slow), cpuLimitMs: 600 });
  const { kind } = await runner.run({ ...REQUEST, inspects: true }).finally(() => runner.stop());
  expect(kind).toBe("reply");
});

test("an inspection that exceeds a limit isn't repeated", async () => {
  const attempts = join(root, "attempts");
  const outOfHeap = `const fs = require("fs");
    fs.appendFileSync(${JSON.stringify(attempts)}, "x");
    fs.writeSync(2, "FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory");
    process.abort();`;
  const pool = new Pool(PROGRAM, 1, CONFINEMENT, kitWith(outOfHeap));
  const { states } = await pool.run({ ...REQUEST, inspects: true }).finally(() => pool.close());
  expect([states, readFileSync(attempts, "utf8")]).toEqual([undefined, "x"]);
});

test("a reply is accepted if the child crashes once and the retry succeeds", async () => {
  const mark = join(root, "broke-down");
  const reply = JSON.stringify({ kind: "reply", reply: { outcome: PASSED }, residentMb: 50 });
  const once = `const fs = require("fs");
    if (fs.existsSync(${JSON.stringify(mark)})) say(${reply});
    else { fs.writeFileSync(${JSON.stringify(mark)}, ""); process.abort(); }`;
  expect(await runInPool(once)).toEqual({ verdict: "pass", what: undefined });
});

test("closing the pool while its child is crashing cancels the run", async () => {
  const pool = new Pool(PROGRAM, 1, CONFINEMENT, kitWith("process.abort();", "/* The self-test never ends. */"));
  const run = pool.run(REQUEST);
  setTimeout(() => pool.close(), 500);
  await expect(run).rejects.toThrow(GivenUp);
});

test.each([
  ["stalls", "pass"],
  ["loss", "fail"],
])("if the child crashes twice in the continuation %s, the verdict is %s", async (name, verdict) => {
  const mark = JSON.stringify(join(root, name));
  const crashesTwice = `const fs = require("fs");
    fs.appendFileSync(${mark}, "x");
    if (fs.statSync(${mark}).size > 2) return say(${JSON.stringify({ kind: "reply", reply: { outcome: PASSED }, residentMb: 50 })});
    say({ kind: "follow-up", edits: "q9.1.${name}" });
    parent.end(() => process.exit(7));`;
  const pool = new Pool(PROGRAM, 1, CONFINEMENT, kitWith(crashesTwice));
  pool.isShared = false;
  const { outcome } = await pool.run({ ...REQUEST, followUpPlan: QUICK_FOLLOW_UPS }).finally(() => pool.close());
  expect(outcome.verdict).toBe(verdict);
  expect(outcome.warnings?.[0].token ?? outcome.token).toContain(`q9.1.${name}`);
});
