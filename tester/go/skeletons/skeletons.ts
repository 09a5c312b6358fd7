/** Lists the skeletons that the kit knows, in the order in which they are tried. */
import { CMU } from "./cmu";
import { MIT } from "./mit";
import { princeton } from "./princeton";
import type { Skeleton } from "./skeleton";

export const SKELETONS: readonly Skeleton[] = [...CMU, princeton, ...MIT];
