import { FORGETFUL, inspectLines } from "./lines.fixture";
import { Recording } from "./recording";

test("code that only the failing turn ran is rarer than the code around it", async () => {
  const { events, states, code } = await inspectLines(FORGETFUL);
  const { structure, spectrum } = new Recording(events, states, code);
  const [forgot, tick] = structure.around(structure.writersOf("forgot")[0]).filter(({ kind }) => kind !== "rest");
  expect(spectrum.rarityOf(forgot)).toBeGreaterThan(spectrum.rarityOf(tick));
});
