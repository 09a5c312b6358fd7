/**
 * Compiles the programs of each release against today's types: its labs, its starter, its solution and the files of its
 * courses.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { COMMITS } from "./commits";
import course3 from "./files/0.3/course.json";
import course4 from "./files/0.4/course.json";
import course5 from "./files/0.5/course.json";
import course6 from "./files/0.6/course.json";
import course7 from "./files/0.7/course.json";
import course8 from "./files/0.8/course.json";
import exported8 from "./files/0.8/my-tests.json";
import course9 from "./files/0.9/course.json";
import exported9 from "./files/0.9/my-tests.json";
import course10 from "./files/0.10/course.json";
import exported10 from "./files/0.10/my-tests.json";
import course11 from "./files/0.11/course.json";
import exported11 from "./files/0.11/my-tests.json";
import course12 from "./files/0.12/course.json";
import exported12 from "./files/0.12/my-tests.json";
import { testIf } from "../dev/skip.fixture";

const COURSES = {
  "0.3": course3,
  "0.4": course4,
  "0.5": course5,
  "0.6": course6,
  "0.7": course7,
  "0.8": { ...course8, ...exported8 },
  "0.9": { ...course9, ...exported9 },
  "0.10": { ...course10, ...exported10 },
  "0.11": { ...course11, ...exported11 },
  "0.12": { ...course12, ...exported12 },
};
const ENTRIES = {
  raftlab: "tester/api.ts",
  "raftlab/settings": "tester/settings.ts",
  "raftlab/testing": "tester/cli/own/testing.ts",
};
const cwd = kitRoot();

/** A shallow clone lacks the released commits. */
const withHistory = testIf(
  spawnSync("git", ["cat-file", "-e", COMMITS["0.1"]], { cwd }).status === 0,
  "no Git history",
);

// Inside the kit's package, `raftlab/kit` resolves as it does in a course.
let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(cwd, ".raftlab", "released-"))));
afterEach(() => rmSync(folder, { recursive: true }));

function write(path: string, text: string) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}

function checkOut(commit: string, ...paths: string[]) {
  const input = execFileSync("git", ["archive", `--prefix=${commit}/`, commit, ...paths], { cwd, maxBuffer: Infinity });
  execFileSync("tar", ["-xf", "-"], { cwd: folder, input });
}

function expectToCompile(config: object) {
  write("tsconfig.json", JSON.stringify({ ...config, exclude: ["**/*.test.ts"] }));
  const tsc = "node_modules/typescript-native/bin/tsc";
  const { stdout, status } = spawnSync(process.execPath, [tsc, "--checkers", "1", "-p", folder], {
    cwd,
    encoding: "utf8",
  });
  expect({ stdout, status }).toEqual({ stdout: "", status: 0 });
}

const { compilerOptions } = JSON.parse(course3["tsconfig.json"]) as { compilerOptions: object };
const AS_IN_A_COURSE = { compilerOptions: { ...compilerOptions, typeRoots: undefined } };
/** Since 0.5, the built-in labs use ES2023. Tests with `raftlab/testing` need jest's types too. */
const AS_IN_THE_KIT = {
  compilerOptions: { ...AS_IN_A_COURSE.compilerOptions, target: "ES2023", types: ["node", "jest"] },
};
const TESTING_PROGRAM = "0.5-testing.ts";

test("the files of released courses, and the programs in programs/", () => {
  for (const [version, files] of Object.entries(COURSES))
    for (const [path, text] of Object.entries(files)) if (path.endsWith(".ts")) write(join(version, path), text);
  cpSync(join(__dirname, "programs"), folder, { recursive: true });
  rmSync(join(folder, TESTING_PROGRAM));
  expectToCompile(AS_IN_A_COURSE);
});

test("the program that uses raftlab/testing", () => {
  cpSync(join(__dirname, "programs", TESTING_PROGRAM), join(folder, TESTING_PROGRAM));
  expectToCompile(AS_IN_THE_KIT);
});

withHistory.each([
  ["0.3 and 0.4", [COMMITS["0.3"], COMMITS["0.4"]], AS_IN_A_COURSE],
  ["0.5 to 0.7", [COMMITS["0.5"], COMMITS["0.6"], COMMITS["0.7"]], AS_IN_THE_KIT],
  ["0.8 to 0.11", [COMMITS["0.8"], COMMITS["0.9"], COMMITS["0.10"], COMMITS["0.11"]], AS_IN_THE_KIT],
])("the labs of %s, and every name and type that raftlab/kit exported then", (_, commits, config) => {
  for (const commit of commits) {
    checkOut(commit, "labs", "tester/kit.ts");
    const entry = join(commit, "tester/kit.ts");
    write(entry, readFileSync(join(folder, entry), "utf8").replaceAll(/"\.\/.*"/g, '"raftlab/kit"'));
  }
  expectToCompile(config);
});

/** Returns the names that an entry file exports, whether it declares them or passes them on. */
function namesExportedBy(source: string): string[] {
  const declared = source.match(/(?<=^export (?:async )?(?:interface|type|class|function|const) )\w+/gm) ?? [];
  const lists = source.match(/(?<=^export (?:type )?\{)[^}]*/gm) ?? [];
  return [...declared, ...lists.flatMap((list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? [])];
}

withHistory.each(["0.5", "0.6", "0.7", "0.8", "0.9", "0.10", "0.11"] as const)(
  "every name and type that the other entries exported in version %s",
  (version) => {
    const commit = COMMITS[version];
    checkOut(commit, ...Object.values(ENTRIES));
    for (const [entry, path] of Object.entries(ENTRIES)) {
      const names = namesExportedBy(readFileSync(join(folder, commit, path), "utf8"));
      expect(names).not.toEqual([]);
      write(join(commit, path), `export { ${names.join(", ")} } from "${entry}";`);
    }
    expectToCompile(AS_IN_THE_KIT);
  },
);

describe.each(["starter", "solutions-private/reference"])("%s", (path) => {
  withHistory.each(Object.entries(COMMITS))("of version %s", (_, commit) => {
    checkOut(commit, path);
    expectToCompile({ extends: "../../starter/tsconfig.json", include: [commit, "../../tester/realm/globals.d.ts"] });
  });
});
