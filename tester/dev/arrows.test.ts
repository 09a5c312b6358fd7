import { build } from "esbuild";
import { join } from "node:path";
import { allBreaches, allCycles, breachesOf, cyclesIn, sourcesUnder } from "./arrows";
import { importsOf } from "../build/sources";

const root = join(__dirname, "..", "..");

test("imports follow the arrows", () => {
  expect(sourcesUnder(root, "tester").length).toBeGreaterThan(50);
  expect(allBreaches(root)).toEqual([]);
});

test("no files import each other in a circle", () => {
  expect(allCycles(root)).toEqual([]);
});

test("a circle is found, and one of types alone is none", () => {
  const text = (imported: string) => `import { x } from "./${imported}";`;
  const texts = [
    ["a.ts", text("b")],
    ["b.ts", text("c")],
    ["c.ts", text("b")],
  ] as const;
  expect(cyclesIn(new Map(texts))).toEqual(["b.ts → c.ts → b.ts"]);
  expect(
    cyclesIn(
      new Map([
        ["a.ts", text("b")],
        ["b.ts", 'import type { X } from "./a";'],
      ]),
    ),
  ).toEqual([]);
});

test("clusters, scenarios, protocols, diagnosis and timelines need Node for nothing but platform/", async () => {
  const entries = ["cluster/cluster", "protocols/protocols", "diagnosis/shrink/shrinker", "report/timeline/html"];
  const bundled = build({
    stdin: {
      contents: [...entries.map((entry) => `./tester/${entry}`), "./labs/labs"]
        .map((at) => `import "${at}";`)
        .join("\n"),
      resolveDir: root,
    },
    plugins: [
      { name: "platform", setup: (on) => on.onResolve({ filter: /\/platform\// }, () => ({ external: true })) },
    ],
    bundle: true,
    platform: "browser",
    write: false,
    logLevel: "silent",
  });
  await expect(bundled).resolves.toMatchObject({ errors: [] });
});

test.each([
  ["tester/sim/x.ts", "../trace/event", "no arrow from sim"],
  ["tester/checks/x.ts", "../cluster/cluster", "no arrow from checks"],
  ["tester/report/x.ts", "../run/pool", "no arrow from report"],
  ["tester/run/deep/x.ts", "../../report/failure", "no arrow from run"],
  ["tester/api.ts", "./trace/event", "no arrow from api"],
  ["tester/run/x.ts", "../../solutions-private/reference/raft", "nobody imports solutions-private"],
  ["labs/2a/x.test.ts", "../../solutions-private/reference/raft", "nobody imports solutions-private"],
  ["tester/scenarios/x.ts", "../../labs/labs", "no arrow from scenarios"],
  ["labs/2a/lab.ts", "../../tester/run/run", "no arrow from labs"],
  ["tester/run/x.ts", "./toy.fixture", "fixtures are for tests"],
  ["labs/2a/lab.ts", "../../tester/run/toy.fixture", "fixtures are for tests"],
  ["tester/cellar/x.ts", "../sim/queue", "a room without arrows"],
  ["tester/net/x.ts", "node:crypto", "runs without Node"],
  ["tester/report/timeline/x.ts", "fs", "runs without Node"],
  ["tester/scenarios/2a/x.ts", "esbuild", "runs without Node"],
  ["tester/cluster/x.ts", "../realm/realm", "runs without Node"],
  ["starter/raft.ts", "fs", "student code imports"],
  ["starter/raft.ts", "../tester/api", "student code imports"],
])("%s may not import %s", (file, imported, why) => {
  expect(breachesOf(file, `import { x } from "${imported}";`)).toEqual([expect.stringContaining(why)]);
});

test.each([
  ["tester/cluster/x.ts", "../realm/mailbox"],
  ["tester/report/x.ts", "../run/outcome"],
  ["tester/cli.ts", "./grade/grade"],
  ["tester/run/x.test.ts", "./toy.fixture"],
  ["tester/sim/x.ts", "./queue"],
  ["tester/run/x.ts", "node:crypto"],
  ["tester/platform/x.ts", "node:crypto"],
  ["tester/net/x.test.ts", "node:crypto"],
  ["tester/sim/x.ts", "@noble/hashes/blake3"],
  ["labs/2a/2a.test.ts", "../../tester/cli/jest/lab"],
  ["starter/server.ts", "./raft"],
  ["starter/server.ts", "raftlab"],
])("%s may import %s", (file, imported) => {
  expect(breachesOf(file, `export * from "${imported}";`)).toEqual([]);
});

test("every way of importing is seen", () => {
  const text = `
    import "./a"; import type { B } from "./b"; export * from "./c"; const d = require("./d");
    const e = () => import("./e"); type F = typeof import("./f");`;
  expect(importsOf(text).sort()).toEqual(["./a", "./b", "./c", "./d", "./e", "./f"]);
});
