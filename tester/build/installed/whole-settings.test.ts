import * as defaults from "../../../raftlab.config";
import { kitRoot } from "../../base/kit-root";
import { loadCourseSource } from "../../grade/course-code";
import course6 from "../../released/files/0.6/course.json";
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
    grading: {
      ...defaults.grading,
      labs: { "2a": 50 },
      late: { due: { "2a": "2027-02-15" }, percentADay: 0 },
    },
    bounds: { ...defaults.bounds, leaderWithinMs: { is: 8000, because: "so" } },
  });
});

test.each([
  [
    "// gradng\r\nexport const gradng = {};",
    /^raftlab\.config\.ts:2: The export "gradng" is not a setting\. The settings are bounds, /,
  ],
  [course6["raftlab.config.ts"], /^raftlab\.config\.ts:\d+: The export "continuations" is not a setting/],
  ["\n\nexport default {};", /^raftlab\.config\.ts:3: The export "default" is not a setting/],
  ["\nexport const raft = ;", /^raftlab\.config\.ts:2: Unexpected ";"\.$/],
  ["\n\n\nexport const raft = rules;", /^raftlab\.config\.ts:4: rules is not defined\.$/],
])("an error is reported with its file and line: %j", (source, sentence) =>
  expect(() => settingsOf(source)).toThrow(sentence),
);
