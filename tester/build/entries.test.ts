import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bypassEntries } from "./entries";

const kit = mkdtempSync(join(tmpdir(), "entries-"));
mkdirSync(join(kit, "tester", "run"), { recursive: true });
writeFileSync(
  join(kit, "tester", "run", "index.ts"),
  `/** The entry, play and all. */
export { playAll, type Play } from "./all";
export {
  play,
  type Outcome,
} from "./deep/play";
export const own = 1;
`,
);
afterAll(() => rmSync(kit, { recursive: true }));

const bypass = (source: string, file = "tester/cli/x.ts") => bypassEntries(kit, join(kit, file), source);

test("each name is imported from its own file, and the following lines keep their numbers", () => {
  expect(bypass('import {\n  play as go,\n  playAll,\n  type Outcome,\n} from "../run/index";\ngo();')).toBe(
    'import { play as go, type Outcome } from "../run/deep/play"; import { playAll } from "../run/all";\n\n\n\n\ngo();',
  );
});

test.each([
  ['import type { Play } from "../run/index";', 'import type { Play } from "../run/all";'],
  ['export { play } from "../run/index";', 'export { play } from "../run/deep/play";'],
  ['import { own } from "../run/index";', 'import { own } from "../run/index";'],
  [
    'const { play } =\n  // slow\n  require("../run/index") as typeof import("../run/index");',
    'const { play } =\n  // slow\n  require("../run/deep/play");',
  ],
])("%j becomes %j", (source, expected) => {
  expect(bypass(source)).toBe(expected);
});

test("a file at the top of tester/ gets a relative path", () => {
  expect(bypass('import { play } from "./run/index";', "tester/cli.ts")).toContain('"./run/deep/play"');
});

test("a course's own files stay as they are", () => {
  const source = 'import { step } from "./steps/index";';
  expect(bypass(source, "labs/tester/x.ts")).toBe(source);
});
