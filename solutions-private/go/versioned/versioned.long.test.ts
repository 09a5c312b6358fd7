import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { raftlab } from "../../../tester/cli/command.fixture";
import { HAS_GO } from "../forms.fixture";
import type { GoChange } from "../wrong-forms";
import { LAB_PARTS, writeRepository, YEARS, type Year } from "./forms.fixture";
import { RIGHT_FORMS } from "./right-forms";
import { outcomeOf } from "./runs.fixture";
import { WRONG_FORMS } from "./wrong-forms";
import { testIf } from "../../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

function expectPass(year: Year, lab: string, changes: readonly GoChange[] = []): Promise<void> {
  return inScratchFolder(async (folder) => {
    const impl = writeRepository(year, folder, changes);
    const args = ["test", lab, "--impl", impl, "--seeds", "1", "--first", "--no-shrink"];
    const { stdout, stderr, code } = await raftlab(args);
    expect([code, stdout + stderr]).toEqual([
      0,
      expect.stringContaining(`Lab ${lab.toUpperCase()}: 100 of 100 points`),
    ]);
    expect(stdout).not.toMatch(/decodes\s+into\s+a\s+reply/);
  });
}

// The lab parts alternate between the editions.
withGo.each(LAB_PARTS.map((lab, i) => [YEARS[i % YEARS.length], lab] as const))(
  "the %i edition passes %s",
  (year, lab) => expectPass(year, lab),
);

withGo.each(WRONG_FORMS)("$name is caught by its token", async ({ caughtBy, changes }) => {
  const { verdict, violation } = await outcomeOf(2025, caughtBy.token, changes);
  expect([verdict, violation?.law]).toEqual(["fail", caughtBy.law]);
});

// The forms alternate between the editions, and take turns in their lab parts.
withGo.each(
  RIGHT_FORMS.map((form, i) => ({ ...form, lab: form.labs[i % form.labs.length], year: YEARS[i % YEARS.length] })),
)("$name passes $lab", ({ year, lab, changes }) => expectPass(year, lab, changes));
