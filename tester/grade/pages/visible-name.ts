import { cutShown, shownLine, type Shown } from "../../base/text/shown";

/** Beyond this a name is cut: a file's can be so long that nothing beside it is seen. */
const NAME_MAX = 80;

/** A submission's name in a line. */
export function visibleName(name: string): Shown {
  return cutShown(shownLine(name), NAME_MAX);
}
