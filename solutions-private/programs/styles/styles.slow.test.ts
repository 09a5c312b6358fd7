import { sourcesOf } from "../bank";
import { buildProgram } from "../build";
import { allStyles, stylesOfReference } from "./styles";

test("no two styles have the same name or source", () => {
  expect(new Set(allStyles.map(({ name }) => name)).size).toBe(allStyles.length);
  expect(new Set(allStyles.map((style) => sourcesOf(style)["raft.ts"])).size).toBe(allStyles.length);
});

test.each(stylesOfReference.map((style) => [style.name, style] as const))("%s compiles", async (_, style) => {
  expect((await buildProgram(style, "raft")).files).toEqual(["raft.ts"]);
});
