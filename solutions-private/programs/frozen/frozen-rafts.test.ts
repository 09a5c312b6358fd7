/** The right programs compile, and every mutant of theirs can be made. */
import { sourcesOf } from "../bank";
import { buildProgram } from "../build";
import { frozenRafts } from "./frozen-rafts";

test.each(frozenRafts.map((style) => [style.name, style] as const))("%s", async (_, style) => {
  expect((await buildProgram(style, "raft")).files).toEqual(["raft.ts"]);
  const right = sourcesOf(style)["raft.ts"];
  for (const mutant of style.mutants!) expect(sourcesOf(mutant)["raft.ts"]).not.toBe(right);
});
