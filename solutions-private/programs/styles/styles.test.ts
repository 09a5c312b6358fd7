import { allMutants, sourcesOf } from "../bank";
import { buildProgram } from "../build";
import type { Mutant } from "../change";
import { isOwed } from "../../tools/bank/matrix/matrix";
import { canBeMade } from "../../tools/bank/diagnosis/styled-mutants";
import { preVote } from "../variants/variants";
import { inStyle } from "./style";
import { allStyles, stylesOfReference } from "./styles";

/** Of the mutants of its labs, what can be made at least in every style, %. */
const FIT_MIN = 90;

test("no two styles have one name or one text", () => {
  expect(new Set(allStyles.map(({ name }) => name)).size).toBe(allStyles.length);
  expect(new Set(allStyles.map((style) => sourcesOf(style)["raft.ts"])).size).toBe(allStyles.length);
});

test.each(stylesOfReference.map((style) => [style.name, style] as const))(
  "%s compiles, and fits mutants",
  async (_, style) => {
    expect((await buildProgram(style, "raft")).files).toEqual(["raft.ts"]);
    // Those in a Raft of another design have a style of their own.
    const isOfReference = ({ folder, changes }: Mutant): boolean =>
      folder === undefined && !changes.includes(preVote[0]);
    const own = allMutants.filter((each) => isOfReference(each) && isOwed(each) && style.labs.includes(each.lab));
    const fitting = own.filter((mutant) => canBeMade(inStyle(mutant, style)));
    expect((100 * fitting.length) / own.length).toBeGreaterThanOrEqual(FIT_MIN);
  },
);
