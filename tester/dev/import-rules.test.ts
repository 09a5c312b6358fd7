import { build } from "esbuild";
import { kitRoot } from "../base/kit-root";
import { crossesBorder, findViolations, buildImportGraph, RUNS, targetsOf } from "./import-rules";
import { findPublic, PUBLIC_FILES } from "./public-files";

const imports = buildImportGraph(kitRoot());

function violationsOf(texts: Readonly<Record<string, string>>): string[] {
  return findViolations(new Map(Object.entries(texts).map(([file, text]) => [file, targetsOf(file, text)])));
}

test("the kit follows the import rules", () => {
  expect(imports.get("tester/run/suite/suite.ts")).toContain("tester/run/suite/workers.ts");
  expect(RUNS.filter((file) => !imports.has(file))).toEqual([]);
  expect(findViolations(imports)).toEqual([]);
});

test("another module uses each item in the list of public files", () => {
  const imported = [...imports].flatMap(([file, targets]) => targets.filter((target) => crossesBorder(file, target)));
  const used = new Set(imported.map(findPublic));
  expect(PUBLIC_FILES.filter((listed) => !used.has(listed))).toEqual([]);
});

test("clusters, protocols, explanations and timelines reach Node only through platform/", async () => {
  const entries = ["engine/cluster/cluster", "protocols/protocols", "explain/explain", "report/timeline/html"];
  const bundled = build({
    stdin: { contents: entries.map((entry) => `import "./tester/${entry}";`).join("\n"), resolveDir: kitRoot() },
    plugins: [
      {
        name: "platform",
        setup: (on) => on.onResolve({ filter: /\/platform\// }, () => ({ external: true })),
      },
    ],
    bundle: true,
    platform: "browser",
    write: false,
    logLevel: "silent",
  });
  await expect(bundled).resolves.toMatchObject({ errors: [] });
});

test.each([
  ["tester/run/deep/x.ts", "../../explain/explain", "only from modules listed above it"],
  ["tester/run/simulation.ts", "../extra-runs/kinds", "only from modules listed above it"],
  ["tester/run/run-once.ts", "../extra-runs/walks/plan", "only from modules listed above it"],
  ["tester/course/x.ts", "../extra-runs/versions", "only from modules listed above it"],
  ["tester/extra-runs/walks/x.ts", "../search/guide", "only from modules listed above it"],
  ["tester/report/x.ts", "../explain/raft/parsing/saves", "private to its module"],
  ["tester/cli.ts", "./build", "not its folder"],
  ["tester/go/x.ts", "../engine/cluster/verbs", "private to its module"],
  ["tester/protocols/x.ts", "../laws/one-leader-a-term", "private to its module"],
  ["tester/cli/x.ts", "../grade/stages/plan", "private to its module"],
  ["tester/cli/x.ts", "../go/take", "private to its module"],
  ["tester/dev/x.ts", "../engine/cluster/verbs", "private to its module"],
  ["tester/build/x.ts", "./build", "would run it"],
  ["tester/build/x.ts", "./fresh.cjs", "would run it"],
  ["tester/run/x.ts", "./child/child", "would run it"],
  ["tester/submission/x.ts", "../go/index", "only from modules listed above it"],
  ["tester/grade/x.ts", "../cli", "only from modules listed above it"],
  ["tester/api.ts", "./engine/trace/event", "only from modules listed above it"],
  ["tester/grade/x.ts", "../history/read/history", "only cli/ and build/"],
  ["tester/playground/x.ts", "../live/session", "only cli/ and build/"],
  ["tester/dev/x.ts", "../playground/kit", "only cli/ and build/"],
  ["tester/run/x.ts", "#library", "a package.json alias"],
  ["tester/cellar/x.ts", "../base/disk", "its module isn't listed in"],
  ["tester/course/x.ts", "../../labs/labs", "from the registry"],
  ["tester/cli/x.ts", "../../raftlab.config", "from the registry"],
  ["tester/cli/x.ts", "../load-course", "only entry points"],
  ["labs/2a/lab.ts", "../../tester/run/run-once", 'only "raftlab/kit"'],
  ["labs/2a/lab.ts", "zod", 'only "raftlab/kit"'],
  ["tester/run/x.test.ts", "../../solutions-private/reference/raft", "nothing may import solutions-private"],
  ["labs/2a/x.test.ts", "../../solutions-private/reference/raft", "nothing may import solutions-private"],
  ["tester/run/x.ts", "./toy.fixture", "fixtures are for tests"],
  ["tester/engine/net/x.ts", "node:crypto", "runs in a browser"],
  ["tester/grade/pages/page/x.ts", "fs", "runs in a browser"],
  ["starter/raft.ts", "raftlab/kit", "student code"],
  ["starter/raft.ts", "../tester/api", "student code"],
])("%s may not import %s, not even a type", (file, imported, why) => {
  expect(violationsOf({ [file]: `import type { X } from "${imported}";` })).toEqual([expect.stringContaining(why)]);
});

test.each([
  ["tester/report/x.ts", "../run/outcome"],
  ["tester/cli/x.ts", "../live/session"],
  ["tester/run/x.ts", "../engine/net/calls"],
  ["tester/cli.ts", "./cli/say"],
  ["tester/build/build.ts", "../base/outputs"],
  ["tester/report/x.test.ts", "../run/outcome"],
  ["tester/live/page/x.ts", "../cluster"],
  ["tester/run/child/child.ts", "../../load-course"],
  ["tester/engine/cluster/bounds.ts", "../../../raftlab.config"],
  ["tester/run/x.test.ts", "./toy.fixture"],
  ["tester/run/x.ts", "node:crypto"],
  ["labs/2b/lab.ts", "../shared/duel"],
  ["starter/server.ts", "./raft"],
])("%s may import %s", (file, imported) => {
  expect(violationsOf({ [file]: `export * from "${imported}";` })).toEqual([]);
});

test.each([
  'require(["#", "library"].join(""))',
  "const f = () => import(`../cli/${name}`)",
  'const load = createRequire(__filename); load("../cli/say")',
  "module.require(path)",
])("only a file that loads a course's code may write %s", (text) => {
  expect(violationsOf({ "tester/run/x.ts": text })).toEqual([expect.stringContaining("imports a computed name")]);
  expect(violationsOf({ "tester/grade/course-code.ts": text })).toEqual([]);
});

test("loading a built file by path counts as importing its entry point", () => {
  expect(targetsOf("tester/cli.ts", "require(path)")).toContain("tester/cli/instructor/instructors.ts");
});

test("a run may not reach the registry, even through another file", () => {
  const texts = {
    "tester/run/run-once.ts": 'import "./a";',
    "tester/run/a.ts": 'import "../course/registry";',
    "tester/course/registry.ts": 'import "./course";',
  };
  expect(violationsOf(texts)).toEqual([expect.stringMatching(/^a run imports the course.*run\/a\.ts → .*registry/)]);
});

test("an import cycle is detected, even through a type-only import", () => {
  const texts = { "tester/run/a.ts": 'import "./b";', "tester/run/b.ts": 'type A = import("./a").A;' };
  expect(violationsOf(texts)).toEqual(["an import cycle: tester/run/a.ts → tester/run/b.ts → tester/run/a.ts"]);
});

test("every form of import is detected", () => {
  const text = `
    import "./a"; import type { B } from "./b"; export * from "./c"; const d = require("./d");
    const e = () => import("./e"); type F = typeof import("./f");`;
  expect(targetsOf("x.ts", text).sort()).toEqual(["a.ts", "b.ts", "c.ts", "d.ts", "e.ts", "f.ts"]);
});

test("grading one submission may not reach the intake of a class, even through another file", () => {
  const files = {
    "tester/grade/execute/local.ts": 'import "../plan";',
    "tester/grade/plan.ts": 'import "./intake/ledger";',
  };
  expect(violationsOf(files)).toEqual([
    expect.stringContaining("local.ts → tester/grade/plan.ts → tester/grade/intake"),
  ]);
});
