/** Tries each feature in each lab part and language, and compares that with the manual's table. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getOrInsert } from "../../tester/base/get-or-insert";
import { raftlab } from "../../tester/cli/command.fixture";
import { FEATURE_NAMES, gapOf, labsIn, LANGUAGES, ONLY_IN_TYPESCRIPT } from "./table";
import { GO_REFERENCE, HAS_GO } from "../go/forms.fixture";
import { bugFor, BUGS, writeSubject, type Subject } from "./subjects";
import { TRIALS } from "./trials";
import { testIf } from "../../tester/dev/skip.fixture";

if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const scratch = mkdtempSync(join(tmpdir(), "features-"));
afterAll(() => rmSync(scratch, { recursive: true }));

const subjects = new Map<string, Subject>();

const CELLS = LANGUAGES.flatMap((language) =>
  labsIn(language).flatMap((lab) => FEATURE_NAMES.map((feature) => ({ language, lab, feature }))),
);

test.each(LANGUAGES)("every lab part in %s has a bug to try", (language) => {
  expect(Object.keys(BUGS[language]).sort()).toEqual(labsIn(language));
});

test.each(CELLS.filter(({ language }) => HAS_GO || language !== "Go"))(
  "$feature in $lab in $language",
  async ({ language, lab, feature }) => {
    const bug = bugFor(feature, lab, language);
    const write = () => writeSubject(language, lab, bug, join(scratch, lab));
    const subject = getOrInsert(subjects, `${language} ${lab} ${bug[0]}`, write);
    const { works, output } = await TRIALS[feature](subject);
    const isPromised = gapOf(feature, lab, language) === undefined;
    expect(works === isPromised ? undefined : { isPromised, works, output }).toBeUndefined();
  },
);

testIf(HAS_GO, "no Go").each(ONLY_IN_TYPESCRIPT)("Go has no Lab %s", async (lab) => {
  const { stdout, stderr } = await raftlab(["test", lab, "--impl", GO_REFERENCE]);
  expect(stdout + stderr).toMatch(/\bGo\b[^]*so there is no grade/);
});
