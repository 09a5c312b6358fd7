/** Plays generated terms without a slip through the commands, and compares each cell with the model's. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { folderWith, put } from "../../folder/files.fixture";
import { grade, TESTS } from "./commands.fixture";
import { anyOrdinaryTerm, OrdinaryClass, type OrdinaryTerm } from "./ordinary.fixture";

const ROOT = join(folderWith(), "term");
const [CLASS, OUT, ROSTER, EXPORT] = ["class", "out", "roster.csv", "export.csv"].map((name) => join(ROOT, name));

/** Runs one command, imports its gradebook, and returns its list of changes. */
async function command(model: OrdinaryClass, needsClass: boolean): Promise<string[]> {
  const tables = model.tables();
  rmSync(CLASS, { recursive: true, force: true });
  put(CLASS, model.download());
  put(ROOT, tables);
  const options = {
    ...model.rules,
    labs: TESTS.slice(0, model.labs.length),
    ...("roster.csv" in tables && { roster: ROSTER }),
  };
  const { complaint, listed } = await grade(needsClass ? CLASS : undefined, {
    out: OUT,
    gradebook: EXPORT,
    ...(needsClass && options),
  });
  expect(complaint).toBeUndefined();
  const rows: string[][] = parse(readFileSync(join(OUT, "gradebook.csv")));
  for (const pupil of model.pupils) {
    const row = rows.find((cells) => cells.some((cell) => cell.startsWith(pupil.login)));
    pupil.cells = row?.slice(-model.labs.length).filter(Boolean) ?? pupil.cells;
    const total = pupil.cells.length === 0 ? undefined : pupil.cells.reduce((sum, cell) => sum + Number(cell), 0);
    const right = model.rightTotal(pupil);
    // Each cell is rounded to two decimals.
    const isRight = right === undefined ? total === undefined : Math.abs(total! - right) < 0.011;
    expect(`${pupil.login}: ${isRight ? right : total}`).toBe(`${pupil.login}: ${right}`);
  }
  return listed;
}

async function play(term: OrdinaryTerm): Promise<void> {
  rmSync(ROOT, { recursive: true, force: true });
  const model = new OrdinaryClass(term);
  await command(model, true);
  for (const event of term.events) {
    const before = new Map(model.pupils.map((pupil) => [pupil, model.rightTotal(pupil)?.toFixed(2)]));
    model.apply(event);
    const listed = await command(model, !["complaint", "style points", "adjustment removed"].includes(event.kind));
    for (const pupil of model.pupils) {
      const count = listed.filter((line) => line.startsWith(`  ${pupil.name} (${pupil.login}`)).length;
      const hasChanged = before.get(pupil) !== model.rightTotal(pupil)?.toFixed(2);
      expect(hasChanged ? [1] : [0, 1]).toContain(count);
    }
  }
}

/** `TERMS=100` draws that many, and `SEED=2` other ones. */
const TERMS = Number(process.env.TERMS || 10);

test(`in ${TERMS} terms without a slip, nothing stops, every cell is right, and every change is listed once`, async () => {
  await fc.assert(fc.property(anyOrdinaryTerm, play), { numRuns: TERMS, seed: Number(process.env.SEED || 127) });
}, 7_200_000);
