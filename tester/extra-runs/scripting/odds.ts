/** The probabilities of the random choices that stories and walks make as they inject faults, in parts per million. */
import { percent } from "../../engine/sim/random";

export const RARELY = percent(20);
export const SOMETIMES = percent(30);
export const EVENLY = percent(50);
export const OFTEN = percent(65);
export const USUALLY = percent(85);
