import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { Roster } from "../../grade/roster/roster";
import { newSalt } from "../../grade/salt";
import { dialects } from "./dialects";

const ROSTER = `login,Submitted (UTC),Extension (2A),Due
ada,2026-12-08 10:00,+3 days,
bob,-,,2026-12-09 12:00
`;

function timesIn(csv: string) {
  const { students } = new Roster(csv, { dueMs: Date.UTC(2026, 11, 7), labs: { graded: ["2a"], all: ["2a"] } });
  return students.map(({ submittedAtMs, extension }) => ({ submittedAtMs, extension }));
}

afterEach(() => jest.restoreAllMocks());

test("the new roster keeps the submission times, extensions and deadlines", async () => {
  const written = jest.spyOn(process.stdout, "write").mockReturnValue(true);
  jest.spyOn(process.stderr, "write").mockReturnValue(true);
  await inScratchFolder((folder) => {
    writeFileSync(join(folder, "class.csv"), ROSTER);
    dialects({ roster: join(folder, "class.csv"), salt: newSalt() });
  });
  const times = timesIn(String(written.mock.calls[0][0]));
  expect(times[0]).toEqual({ submittedAtMs: Date.UTC(2026, 11, 8, 10), extension: "3 days" });
  expect(times).toEqual(timesIn(ROSTER));
});
