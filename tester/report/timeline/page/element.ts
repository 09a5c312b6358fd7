/** Elements of a page whose data is the run as it was: what a submission wrote is shown, and not obeyed. */
import { shownLines } from "../../../base/text/shown";
import { element as plain } from "../../element";

export { find } from "../../element";

/** An element with a class and a text. */
export function element(name: string, className = "", text = ""): HTMLElement {
  return plain(name, className, shownLines(text));
}
