import { FORGETFUL, inspectLines } from "./lines.fixture";
import { Recording } from "./recording";

test("code that only the failing turn ran is rarer and newer than the code around it", async () => {
  const { events, states, code, runReport } = await inspectLines(FORGETFUL);
  const { structure, spectrum } = new Recording(events, states, code);
  const [forgot, tick] = structure.around(structure.writersOf("forgot")[0]).filter(({ kind }) => kind !== "rest");
  const { n } = runReport!.run.violation!;
  expect(spectrum.rarityOf(forgot)).toBeGreaterThan(spectrum.rarityOf(tick));
  expect(spectrum.ageOf(forgot, n + 1)).toBeLessThan(spectrum.ageOf(tick, n + 1));
  expect(spectrum.ageOf(forgot, 0)).toBe(Infinity);
});
