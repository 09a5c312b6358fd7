import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { KitGap } from "../../base/fault";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { mayBecomeStandard, mayBeNewer, findNewerSyntax, missingFeatureError, findUnknownSyntax } from "./newer-names";

test("a slip of one letter is a typo, unless Go has added that name", () => {
  const typos = ["Slep", "Slee", "Sleeep", "Sleap", "Selep", "SLEEP", "Seconds"].map((name) => `time.${name}`);
  const newer = ["time.SleepUntil", "reflect.Type.Fields"];
  const known = ["Sleep", "Second", "Field"];
  expect([...typos, ...newer].filter((name) => mayBeNewer({ name, known }))).toEqual(newer);
});

test("a misspelled or shortened import isn't a newer package", () =>
  inScratchFolder(async (root) => {
    for (const path of ["fmt", "math/rand/v2", "internal/weak"])
      mkdirSync(join(root, "src", path), { recursive: true });
    const mistakes = ["fmtt", "ftm", "math", "rand", "math/rnad", "maht/rand"];
    const newer = ["weak", "math/vector", "math/rand/v3"];
    expect([...mistakes, ...newer].filter((path) => mayBecomeStandard({ root }, path))).toEqual(newer);
  }));

test.each([
  [25, "p := new(term)", "term is not a type", "new with a value"],
  [26, "p := new(term)", "term is not a type", undefined],
  [25, "var p term", "term is not a type", undefined],
  [26, "_ = S{f: id}", "cannot use generic function id without instantiation", "type inference in this place"],
])("Go 1.%i rejects %s, and a newer one may accept it", (minor, code, text, name) => {
  expect(findNewerSyntax([{ file: "a.go", line: 1, text }], [{ name: "a.go", text: code }], { minor })?.name).toBe(
    name,
  );
});

test.each([
  [27, 26, "undefined: votse", false],
  [27, 26, "syntax error: unexpected { at end of statement", false],
  [99, 26, "undefined: votse", false],
  [99, 26, "syntax error: unexpected ?", true],
  [99, 99, "syntax error: unexpected ?", false],
])("with go 1.%i in go.mod and Go 1.%i, may %j be new syntax? %s", (language, minor, text, isInDoubt) => {
  expect(findUnknownSyntax([{ file: "a.go", line: 1, text }], language, { minor }) !== undefined).toBe(isInDoubt);
});

test.each([
  ["1.25.4", true, /the course's Go 1.25.4 doesn't have, so there is no grade. The code must avoid this feature.$/],
  [undefined, true, /this machine's go1.25.0 doesn't have, so there is no grade. The code must avoid this feature.$/],
  ["1.26.3", false, /no grade yet. Install the course's Go 1.26.3,/],
])("the advice on a feature that Go 1.25 lacks, if the course has Go %s", (course, isFinal, advice) => {
  const error = missingFeatureError({ file: "a.go", line: 1, name: "x" }, { version: "go1.25.0", minor: 25 }, course);
  expect([error instanceof KitGap, error.message]).toEqual([isFinal, expect.stringMatching(advice)]);
});
