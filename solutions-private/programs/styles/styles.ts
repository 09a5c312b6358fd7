/** Every style in which the reference can be written, and the frozen Rafts. */
import { labNames, scenariosOf } from "../../../tester/course/registry";
import { frozenRafts } from "../frozen/frozen-rafts";
import { diskStyles } from "./disk";
import { LAB_2, type Style } from "./style";
import { structureStyles } from "./structure";
import { wireStyles } from "./wire";

const plain: Style = { name: "plain", way: "The reference's own style.", labs: LAB_2, changes: [] };

/** Exempts a style from the scenarios of the lab parts that it doesn't support. */
function forItsLabs(style: Style): Style {
  const others = labNames()
    .filter((lab) => !style.labs.includes(lab))
    .flatMap((lab) => scenariosOf(lab));
  return { ...style, exempt: [...(style.exempt ?? []), ...others.map(({ lab, name }) => `${lab}/${name}`)] };
}

/** The styles that are changes to the reference. */
export const stylesOfReference = [plain, ...diskStyles, ...wireStyles, ...structureStyles].map(forItsLabs);

export const allStyles: readonly Style[] = [...stylesOfReference, ...frozenRafts.map(forItsLabs)];
