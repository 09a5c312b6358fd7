import * as defaults from "../../../raftlab.config";
import { kitRoot } from "../../base/kit-root";
import { loadCourseSource } from "../../grade/course-code";
import course3 from "../../released/files/0.3/course.json";
import course4 from "../../released/files/0.4/course.json";
import { folderWith } from "../course-sources/course.fixture";
import { generateCourseFiles } from "./new-course";
import { generateCompleteSettings } from "./whole-settings";

function settingsOf(source: string, more: Record<string, string> = {}): Record<string, unknown> {
  const text = generateCompleteSettings(kitRoot(), folderWith({ "raftlab.config.ts": source, ...more }));
  return loadCourseSource(folderWith({ "whole.ts": text }), "whole.ts");
}

test("a new course has the kit's defaults", () => {
  expect(settingsOf(generateCourseFiles(kitRoot(), "1").get("raftlab.config.ts")!)).toEqual({ ...defaults });
});

test("a new course can begin with a scope", () => {
  expect(settingsOf(generateCourseFiles(kitRoot(), "1", "go-labs").get("raftlab.config.ts")!)).toEqual({
    ...defaults,
    scope: "go-labs",
  });
});

test("omitted fields of a settings group keep their defaults, but a list of lab parts isn't merged", () => {
  const source = `import due from "./due.json";
    export const grading = { labs: { "2a": 50 }, late: { due } };
    export const bounds = { leaderWithinMs: { is: 8000, because: "so" } };`;
  expect(settingsOf(source, { "due.json": '{ "2a": "2027-02-15" }' })).toEqual({
    ...defaults,
    // An upgrade must not add requirements to an older course.
    defaults: "0.4",
    continuations: false,
    grading: {
      ...defaults.grading,
      safetyCap: 80,
      labs: { "2a": 50 },
      late: { due: { "2a": "2027-02-15" }, percentADay: 0 },
    },
    bounds: { ...defaults.bounds, leaderWithinMs: { is: 8000, because: "so" } },
  });
});

const OLD = course3["raftlab.config.ts"];
const NEWER = course4["raftlab.config.ts"];
const README = { "README.md": "The next command uses what you changed. To upgrade, change raftlab's line" };

test.each([
  ["0.3 wrote", OLD, {}, "0.3", "none"],
  ["0.3 wrote, after an upgrade", OLD, { "vendor/raftlab-0.4.0.tgz": "" }, "0.3", "none"],
  ["0.3 wrote, with rewritten settings", "export const tests = {};", README, "0.3", "none"],
  ["0.3 wrote, with a setting of 0.4", `${OLD}export const continuations = false;`, {}, "0.4", 80],
  ["0.3 wrote, with a law of 0.4", OLD, { "labs/2a/laws/soon.ts": "({ isSafety: false })" }, "0.4", 80],
  ["0.4 wrote", NEWER, {}, "0.4", 80],
  ["raised its number", `${OLD}export const defaults = "0.5";`, README, "0.5", 80],
  ["raised its number to 0.6", `${OLD}export const defaults = "0.6";`, README, "0.6", "scale"],
  ["sets its own cap", 'export const defaults = "0.3", grading = { safetyCap: 70 };', {}, "0.3", 70],
])("the defaults of a course that %s", (_, source, files, release, safetyCap) =>
  expect(settingsOf(source, files)).toMatchObject({ defaults: release, grading: { safetyCap } }),
);

test("an inferred release gets a note, with the line that ends it", () => {
  const notes: string[] = [];
  const read = (source: string): string =>
    generateCompleteSettings(kitRoot(), folderWith({ "raftlab.config.ts": source }), (note) => notes.push(note));
  const inferred = read(OLD);
  expect(read(OLD + notes[0].split(": ").at(-1)!)).toBe(inferred);
  expect(notes).toHaveLength(1);
});

test.each([
  [
    "// gradng\r\nexport const gradng = {};",
    /^raftlab\.config\.ts:2: The export "gradng" is not a setting\. The settings are bounds, /,
  ],
  ["\n\nexport default {};", /^raftlab\.config\.ts:3: The export "default" is not a setting/],
  ["\nexport const raft = ;", /^raftlab\.config\.ts:2: Unexpected ";"\.$/],
  ["\n\n\nexport const raft = rules;", /^raftlab\.config\.ts:4: rules is not defined\.$/],
])("an error is reported with its file and line: %j", (source, sentence) =>
  expect(() => settingsOf(source)).toThrow(sentence),
);
