/** The frozen Rafts compile. */
import { buildProgram } from "../build";
import { frozenRafts } from "./frozen-rafts";

test.each(frozenRafts.map((style) => [style.name, style] as const))("%s", async (_, style) => {
  expect((await buildProgram(style, "raft")).files).toEqual(["raft.ts"]);
});
