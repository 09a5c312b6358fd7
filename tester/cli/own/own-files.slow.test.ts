import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { chooseScenarios } from "../../course/choose-tests";
import { fieldsFromPart } from "../../course/lab-part";
import { labPart } from "../../course/registry";
import { seedsFor } from "../../course/tiers";
import { follow, parseRecipe } from "../../dev/docs/recipe";
import { LoadedProgram } from "../../engine/runtime/realm";
import { myScenario } from "../../kit";
import { QUICK_FOLLOW_UPS } from "../../run/child/child-messages";
import { compile } from "../../run/gate/compile";
import type { RunOutcome } from "../../run/outcome";
import { handleOwnRequest } from "../../run/own-scenarios/own-test";
import { handleRequest } from "../../extra-runs/handle-request";
import { runOnce } from "../../run/run-once";
import { ownJestFiles, loadOwnScenarios, findTestByName } from "./own-files";
import { assembleVersionedReference } from "../../dev/versioned-reference.fixture";

const scratch = mkdtempSync(join(tmpdir(), "own-"));
afterAll(() => rmSync(scratch, { recursive: true }));

let reference: LoadedProgram;
beforeAll(async () => {
  const compiled = await compile(join(kitRoot(), "solutions-private", "reference"), "raft");
  if (compiled.ok) reference = new LoadedProgram(compiled.program);
});

function projectWith(files: Record<string, string>): string {
  const root = mkdtempSync(join(scratch, "project-"));
  const steps = Object.entries(files).map(([path, block]) => ({
    verb: "Create" as const,
    file: `my-tests/${path}`,
    block,
  }));
  follow(root, steps);
  return root;
}

/** Returns a scenario file whose body is on line 4. */
function fileWith(body: string, settings = "", top = ""): string {
  return `import { law, myScenario } from "raftlab/kit";
${top}
export default myScenario("x", { servers: 3, ${settings} }, async ({ cluster, demands }) => {
  ${body}
});`;
}

async function outcomeOf(text: string, others = {}): Promise<RunOutcome> {
  const { script } = findTestByName("2b", "my-x", projectWith({ "2b/x.ts": text, ...others }));
  const request = {
    lab: "2b",
    scenario: "my-x",
    seed: 7,
    edits: "",
    trace: "never",
    followUpPlan: QUICK_FOLLOW_UPS,
  } as const;
  return (await handleOwnRequest(script!, request, () => handleRequest(reference, request))).outcome;
}

test("a scenario file gives the same trace as the inline scenario, and its variables reset on each run", async () => {
  const body = `if (runs++ === 0) cluster.crash(await demands.leader()); await demands.agree("x");`;
  const { verdict, token, traceHash } = await outcomeOf(fileWith(body, "", "let runs = 0;"));
  const definition = myScenario("x", { servers: 3 }, async ({ cluster, demands }) => {
    cluster.crash(await demands.leader());
    await demands.agree("x");
  });
  const direct = await runOnce(
    reference,
    { ...definition, ...fieldsFromPart(labPart("2b")), lab: "2b", name: "my-x" },
    7,
    "",
  );
  expect([verdict, token, traceHash]).toEqual(["pass", "2b/my-x/7", direct.outcome.traceHash]);
  const again = await runOnce(
    reference,
    findTestByName("2b", "my-x", projectWith({ "2b/x.ts": fileWith(body, "", "let runs = 0;") })),
    7,
    "",
  );
  expect(again.outcome.traceHash).toBe(traceHash);
});

test("a custom demand or law can fail the run", async () => {
  const demand = await outcomeOf(fileWith(`console.log("n is", 1); demands.that(false, "cake", "bread");`));
  expect(demand).toMatchObject({ verdict: "fail", violation: { law: "own", expected: "cake", got: "bread" } });
  expect(JSON.stringify(demand.story)).toContain("n is 1");
  const laws = `laws: [law("Nobody saves", {}, () => ({ save: () => "It saves." }))]`;
  expect((await outcomeOf(fileWith("await demands.leader();", laws))).violation?.title).toBe("Nobody saves");
});

test.each([
  ["pass", ""],
  ["fail", `demands.that(false, "cake"); console.log("too late");`],
  ["unknown", `throw new Error("boom");`],
])("a run that ends in %s has the scenario's prints once", async (verdict, ending) => {
  const outcome = await outcomeOf(fileWith(`await cluster.sleep(1); console.log("n is", { n: 1 }); ${ending}`));
  expect(outcome).toMatchObject({ verdict, printed: ["n is { n: 1 }"] });
});

test("a flood of prints is cut, and says so", async () => {
  const { printed } = await outcomeOf(fileWith(`for (let i = 0; i < 600; i++) console.log(i);`));
  expect(printed!.slice(-2)).toEqual(["499", "… and 100 more"]);
});

test.each([
  [`throw new Error("boom");`, "boom."],
  [`demands.agree("x");`, "Put await before this call"],
  [`cluster.crash(demands.leader());`, "cluster.crash got a promise."],
  [`cluster.pause(3);`, "cluster.pause got 3, but the servers are numbered 0 to 2."],
  [`cluster.crash(3);`, "No server or clerk has the number 3."],
  [`await cluster.sleep("1");`, "cluster.sleep needs a number of milliseconds"],
  [`cluster.disconect(1);`, "cluster.disconect is not a function."],
  [`while (!cluster.server(0).isLeader) {}`, "This loop never ends"],
  [`for (;;) await demands.leader();`, "This loop never ends"],
  [`cluster.kill(0, 1, 2); for (;;) await cluster.sleep(9000);`, "The scenario hasn't finished after 5 minutes"],
  [`Math.floor(Math.random());`, "A run with Math.random can't be replayed."],
  [`new Date();`, "A run with Date can't be replayed."],
  [`await new Promise((done) => setTimeout(done, 5));`, "A run with a real timer can't be replayed."],
  [`cluster.disconnect(0, 1); await demands.leader();`, "this scenario demands progress while no majority is healthy."],
])("%s gives an error message with its line instead of a verdict", async (body, sentence) => {
  const reason: unknown = expect.stringContaining(`my-tests/2b/x.ts:4: ${sentence}`);
  expect(await outcomeOf(fileWith(body))).toMatchObject({ verdict: "unknown", reason });
});

test("a scenario may crash a clerk", async () => {
  const body = `await demands.leader(); cluster.crash((await clients.clerk()).id);`;
  const text = fileWith(body).replace("demands }", "demands, clients }");
  const { script } = findTestByName("3a", "my-x", projectWith({ "3a/x.ts": text }));
  const compiled = await compile(join(kitRoot(), "solutions-private", "reference"), "kv");
  if (!compiled.ok) throw new Error("the reference doesn't compile");
  const request = { lab: "3a", scenario: "my-x", seed: 7, edits: "", trace: "always" } as const;
  const reply = await handleOwnRequest(script!, request, () =>
    handleRequest(new LoadedProgram(compiled.program), request),
  );
  expect([reply.outcome.verdict, reply.outcome.reason]).toEqual(["pass", undefined]);
  expect(reply.trace).toContain('"kind":"crash","server":3');
});

test("a failed assert without a message gets a plain one", async () => {
  const { reason } = await outcomeOf(
    fileWith("strict.equal(1, 1); strict.ok(0);", "", `import { strict } from "node:assert";`),
  );
  expect(reason).toBe("my-tests/2b/x.ts:4: The asserted condition is false.");
});

test("an error in a helper or a law is reported at its own line", async () => {
  const helper = { "shared/help.ts": "\nexport const help = (): never => {\n  throw new Error('no');\n};" };
  const helped = await outcomeOf(fileWith("help();", "", `import { help } from "../shared/help";`), helper);
  expect(helped.reason).toBe("my-tests/shared/help.ts:3: no.");
  const top = `const odd = law("Odd", {}, () => ({ save: (event) => event.no.such }));`;
  const judged = await outcomeOf(fileWith("await demands.leader();", "laws: [odd]", top));
  expect(judged.reason).toMatch(/^my-tests\/2b\/x\.ts:2: In the law "Odd", the save handler threw/);
});

test.each([
  ["2b/x.ts", fileWith("let 1;"), "my-tests/2b/x.ts:4: "],
  ["2b/x.ts", fileWith("", "seed: 1"), `x.ts:3: In the scenario "x", "seed" isn't a setting. Did you mean seeds?`],
  [
    "2b/x.ts",
    fileWith("", "network: relible", `import { relible } from "raftlab/kit";`),
    `x.ts:3: raftlab/kit has no "relible". Did`,
  ],
  ["2b/x.ts", "export const x = 1;", `my-tests/2b/x.ts: The file must have "export default`],
  [
    "2b/x.ts",
    `\ntest("x", () => {});`,
    "x.ts:2: test is not defined. The file name of a jest test must end in .test.ts.",
  ],
  [
    "2b/x.ts",
    `import { bootServer } from "raftlab/testing";\nbootServer;`,
    `x.ts:1: A scenario can't import "raftlab/testing".`,
  ],
  ["2b/My test.ts", fileWith(""), "Rename my-tests/2b/My test.ts: "],
  ["x.ts", fileWith(""), "Move my-tests/x.ts into the folder of its lab part"],
  ["2e/x.ts", fileWith(""), "Move my-tests/2e/x.ts into the folder of its lab part"],
])("a mistake in %s stops the command: case %#", (path, text, sentence) => {
  expect(() => loadOwnScenarios(projectWith({ [path]: text }))).toThrow(sentence);
});

test("the folder determines the lab part, and a student's test is selected only by name", () => {
  const files = {
    "3a/b.ts": fileWith("", "seeds: [9, 4]"),
    "vr-1/a.ts": fileWith(""),
    "vr-1/.a.ts": "?",
    "shared/c.ts": "",
  };
  const root = projectWith({ ...files, "2a/d.test.ts": "", "scenarios.test.ts": "" });
  const [service, replica, ...others] = loadOwnScenarios(root);
  expect([service, replica, others]).toMatchObject([
    { lab: "3a", name: "my-b", role: labPart("3a").role },
    { lab: "vr-1" },
    [],
  ]);
  expect(seedsFor({ kind: "tier", tier: "quick" }, 1, service)).toEqual([4, 9]);
  expect(ownJestFiles(root)).toEqual(["my-tests/2a/d.test.ts"]);
  expect(() => findTestByName("3a", "my-c", root)).toThrow("needs the file my-tests/3a/c.ts, which doesn't exist.");
  // The grader chooses its tests with this function.
  expect(chooseScenarios(["3a", "3a/my-b"]).filter(({ name }) => name.startsWith("my-"))).toEqual([]);
});

/** Uses `clients.ask` as the manual shows it. */
const PUT_WHILE_CUT_OFF = `import { myScenario } from "raftlab/kit";
export default myScenario("a put survives its leader", { servers: 3 }, async ({ cluster, clients, demands }) => {
  const clerk = await clients.clerk();
  await clients.ask(clerk, "put", "k", "one", 0);
  cluster.disconnect(await demands.leader());
  await clients.ask(clerk, "get", "k");
});
`;

test.each([
  ["4b", "my-put-while-cut-off"],
  ["5a", "my-move-all"],
])("the manual's example %s/%s passes", async (lab, name) => {
  const root = projectWith({ "4b/put-while-cut-off.ts": PUT_WHILE_CUT_OFF });
  follow(root, parseRecipe(readFileSync(join(kitRoot(), "docs/students/own-service-tests.md"), "utf8")));
  const compiled = await compile(assembleVersionedReference(), labPart(lab).role);
  if (!compiled.ok) throw new Error(compiled.problems[0].text);
  const { outcome } = await runOnce(new LoadedProgram(compiled.program), findTestByName(lab, name, root), 1, "");
  expect(outcome).toMatchObject({ verdict: "pass" });
});

test("a Lab 5 scenario without groups is reported as an error in its file", () => {
  expect(() => loadOwnScenarios(projectWith({ "5a/x.ts": fileWith("") }))).toThrow('needs the "groups" setting');
});

test("a scenario may have goals, as its type says", async () => {
  const outcome = await outcomeOf(fileWith("await demands.leader();", `goals: ["re-election"]`));
  expect(outcome.violation?.law).toBe("shows-its-point");
});
