/** Plants violations in a scratch folder, and checks in which files the kit's lint settings report them. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { folderWith } from "../build/course-sources/course.fixture";

const VIOLATIONS = {
  spread: ["raftlab(no-literal-spread)", "f({ ...{ a } });", "f(...[a]);", "f(...([a] as const));"],
  pairs: ["raftlab(no-paired-declarations)", "const [c, d] = [1, 2];", "const [e] = [[...a]] as const;"],
  chance: ["raftlab(deterministic)", "f(Math.random());", "f(Date.now);"],
  wait: ["raftlab(no-dropped-wait)", "await a.until(f);", "void (await a.untilOver(f));"],
  output: ["raftlab(no-raw-output)", "process.stdout.write(a);", "console.log(a);", "f(a as Shown);"],
  node: ["eslint(no-restricted-globals)", "f(Buffer);", "process.stdout.write(a);"],
  name: ["eslint(no-restricted-imports)", 'export { b } from "../utils";'],
  files: ["eslint(no-restricted-imports)", 'export { writeTexts } from "../base/platform/files";'],
  size: ["eslint(complexity)", `f(() => ${"a && ".repeat(15)}a);`],
  promise: ["typescript(no-floating-promises)", "Promise.resolve();"],
  match: ["raftlab(no-empty-match)", "expect(a).toMatchObject({});", "expect(a).toMatchObject([{ b: { c: {} } }]);"],
  skip: ["eslint(no-restricted-properties)", "f(test.only);", "f(a ? describe : describe.skip);"],
  sentence: ["raftlab(no-sentences)", 'f("has voted");', "f(`${a} votes`);"],
  wording: ["raftlab(no-wording)", 'import { g } from "../wording/px";', 'import { h } from "../base/text/counted";'],
  width: ["raftlab(comment-width)", "// ".padEnd(121, "a"), `/** ${"a ".repeat(60)}*/`],
};
type ViolationKind = keyof typeof VIOLATIONS;

const ALLOWED = [
  "declare function f(...all: unknown[]): void;",
  "f(...a, await a.until(f), Math.PI);",
  "expect(a).toMatchObject([{}, { b: [] }]);",
  "const [first] = [...a, 1];",
  "// ".padEnd(120, "a"),
  "// https://".padEnd(121, "a"),
  `f("// ${"1 ".repeat(60)}");`,
  "f(`${a} ${a}`);",
];
const LINES = [...ALLOWED, ...new Set(Object.values(VIOLATIONS).flatMap(([, ...lines]) => lines))];

const EVERYWHERE: ViolationKind[] = ["spread", "name"];
const KIT: ViolationKind[] = [...EVERYWHERE, "width", "pairs"];
const PRODUCT: ViolationKind[] = [...KIT, "chance", "size", "promise"];
const EXPECTED: Record<string, ViolationKind[]> = {
  "labs/2a/a.ts": [...PRODUCT, "wait", "node"],
  "labs/2a/a.test.ts": [...KIT, "chance", "match", "skip"],
  "starter/a.ts": EVERYWHERE,
  "solutions-private/tools/bank/a.ts": [...KIT, "size"],
  "solutions-private/programs/hostile/a.ts": EVERYWHERE,
  "solutions-private/programs/hostile/a/a.ts": [],
  "tester/cli/a.ts": [...PRODUCT, "output"],
  "tester/cli/a.test.ts": [...KIT, "chance", "match", "skip"],
  "tester/cli/say.ts": PRODUCT,
  "tester/course/a.ts": [...PRODUCT, "wait"],
  "tester/engine/runtime/a.ts": [...KIT, "size", "promise"],
  "tester/explain/a.ts": [...PRODUCT, "output", "node", "sentence", "wording"],
  "tester/explain/raft/a.ts": [...PRODUCT, "node", "sentence", "wording"],
  "tester/explain/raft/diagnose.ts": [...PRODUCT, "node", "sentence"],
  "tester/explain/wording/a.ts": [...PRODUCT, "node"],
  "tester/grade/page/a.ts": [...KIT, "chance", "size", "output", "node"],
  "tester/report/a.ts": [...PRODUCT, "output", "files"],
};

let diagnostics: { filename: string; code: string; labels: { span: { line: number } }[] }[];

beforeAll(() => {
  const files = Object.fromEntries(Object.keys(EXPECTED).map((file) => [file, LINES.join("\n")]));
  for (const file of [".oxlintrc.json", "tester/dev/lint-rules.mjs"])
    files[file] = readFileSync(join(kitRoot(), file), "utf8");
  const modules = join(kitRoot(), "node_modules");
  const { stdout } = spawnSync(process.execPath, [join(modules, "oxlint/bin/oxlint"), "--threads=1", "--format=json"], {
    cwd: folderWith(files),
    env: { ...process.env, OXLINT_TSGOLINT_PATH: join(modules, ".bin/tsgolint") },
    encoding: "utf8",
  });
  ({ diagnostics } = JSON.parse(stdout) as { diagnostics: typeof diagnostics });
});

test.each(Object.entries(EXPECTED))("in %s, the linter reports %j", (file, kinds) => {
  const rules = Object.values(VIOLATIONS).map(([rule]) => rule);
  const found = diagnostics
    .filter(({ filename, code }) => filename === file && rules.includes(code))
    .map(({ code, labels }) => `${code} ${LINES[labels[0].span.line - 1]}`);
  const planted = kinds
    .map((kind) => VIOLATIONS[kind])
    .flatMap(([rule, ...lines]) => lines.map((line) => `${rule} ${line}`));
  expect(found.sort()).toEqual(planted.sort());
});
