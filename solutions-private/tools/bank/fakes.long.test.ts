/** Tries `raftlab mutants --fakes`, which checks what each fake earns, and tests that all of them type-check. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab } from "../../../tester/cli/command.fixture";
import { fakes } from "../../programs/fakes/fakes";
import { BEYOND_MAX } from "./earned";
import type { FakedReport } from "./faking";
import { typeErrorsOf } from "../../programs/type-errors";

test(`the first fake earns no more than ${BEYOND_MAX} undeserved points in a lab part`, async () => {
  const folder = mkdtempSync(join(tmpdir(), "fakes-"));
  try {
    const file = join(folder, "fakes.json");
    const { code } = await raftlab(["mutants", fakes[0].name, "--fakes", "--tier", "grade", "--json", file]);
    const report = JSON.parse(readFileSync(file, "utf8")) as FakedReport;
    const greedy = report.fakes.flatMap(({ name, earned }) =>
      earned.filter(({ beyond }) => beyond > BEYOND_MAX).map(({ lab, passed }) => ({ name, lab, passed })),
    );
    expect({ greedy, code }).toEqual({ greedy: [], code: 0 });
    expect(report.fakes).toHaveLength(1);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("every fake type-checks as a submission does", async () => {
  expect(await typeErrorsOf(fakes)).toEqual([]);
});
