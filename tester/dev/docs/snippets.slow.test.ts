/** Type-checks the TypeScript on the students' pages, in the way that a student's copy of it would be checked. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as ts from "typescript";
import { kitRoot } from "../../base/kit-root";
import { pagesOf } from "./links.fixture";
import { DEMANDING } from "../../engine/runtime/lone-server.fixture";
import { MemoryTree } from "../../submission/memory-tree";
import { Sources } from "../../submission/sources";
import { findTypeErrors } from "../../submission/type-check/type-errors";
import { parseRecipe } from "./recipe";

const root = kitRoot();
const read = (path: string): string => readFileSync(join(root, path), "utf8");

/** The pages whose code belongs in `my-tests/`. All other code belongs in a submission. */
const OWN_TESTS = ["docs/students/own-tests.md", "docs/students/own-service-tests.md"];

const snippetsOf = (page: string): string[] =>
  [...read(page).matchAll(/^```(?:ts|typescript)\n([\s\S]*?)^```/gm)].map(([, code]) => code);

/** Returns the errors and warnings of a submission that has each snippet in a file beside the starter. */
function problemsInSubmission(snippets: readonly string[]): string[] {
  const files = snippets.map((code, i) => [`snippet-${i}.ts`, `${code}\nexport {};`]);
  const imports = files.map(([name]) => `import "./${name}";`).join("\n");
  const tree = new MemoryTree({ ...Object.fromEntries(files), "raft.ts": `${imports}\n${read("starter/raft.ts")}` });
  const { diagnostics, warnings } = findTypeErrors(new Sources(tree), "raft", DEMANDING.replica, root);
  return [...diagnostics, ...warnings].map(({ file, line, text }) => `${file}:${line} ${text}`);
}

/** Returns the type errors of files in `my-tests/`, under that folder's own options. */
function problemsInOwnTests(files: readonly { file: string; block: string }[]): string[] {
  const folder = join(root, "my-tests");
  const { options } = ts.convertCompilerOptionsFromJson(
    (JSON.parse(read("my-tests/tsconfig.json")) as { compilerOptions: object }).compilerOptions,
    folder,
  );
  const texts = new Map(files.map(({ file, block }) => [join(root, file), block]));
  const settings = { ...options, pathsBasePath: folder, typeRoots: [join(root, "node_modules", "@types")] };
  const host = ts.createCompilerHost(settings);
  host.readFile = (path) => texts.get(join(path)) ?? ts.sys.readFile(path);
  const program = ts.createProgram([...texts.keys()], settings, host);
  return [...texts.keys()]
    .map((path) => program.getSourceFile(path)!)
    .flatMap((source) => [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)])
    .map((each) => ts.formatDiagnostic(each, host));
}

test("the snippets for a submission compile without a warning", () => {
  const pages = pagesOf(root).filter((page) => /^(labs|docs\/students)\//.test(page) && !OWN_TESTS.includes(page));
  const snippets = pages.flatMap(snippetsOf);
  expect(snippets.length).toBeGreaterThan(5);
  expect(problemsInSubmission(snippets)).toEqual([]);
});

test("a snippet that takes every message for a command doesn't compile", () => {
  const snippet = '(msg: import("raftlab").ApplyMsg) => msg.command as string;';
  expect(problemsInSubmission([snippet])).toEqual([expect.stringContaining("Property 'command' does not exist")]);
});

test("the examples of a student's own tests compile, and a wrong one doesn't", () => {
  const examples = OWN_TESTS.flatMap((page) => parseRecipe(read(page)));
  expect(examples.map(({ block }) => block)).toEqual(OWN_TESTS.flatMap(snippetsOf));
  const wrong = { file: "my-tests/wrong.ts", block: 'import { myScenario } from "raftlab/kit";\nmyScenario();' };
  expect(problemsInOwnTests([...examples, wrong])).toEqual([expect.stringContaining("wrong.ts(2,")]);
});
