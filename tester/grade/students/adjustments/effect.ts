import type { Adjustment } from "../../../score/corrections";
import { keyOf } from "../../roster/table/columns";

/** Returns a text that is the same for rows that do the same, whomever they name. */
export function effectOf({ kind, points, written, lab, reason }: Adjustment): string {
  return JSON.stringify([kind, written ?? points, lab, keyOf(reason)]);
}
