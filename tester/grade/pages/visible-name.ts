import { cutShown, shownLine, type Shown } from "../../base/text/shown";

/** Longer names are shortened, so that they don't crowd out the rest of a row. */
const NAME_MAX = 80;

/** Returns a submission's name as one short, printable line. */
export function visibleName(name: string): Shown {
  return cutShown(shownLine(name), NAME_MAX);
}
