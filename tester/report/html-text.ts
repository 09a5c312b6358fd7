/** Turns untrusted text into HTML. The pages' scripts use it too, so it needs nothing from Node. */
import { escape as encodeEntities } from "html-escaper";
import { shown, shownLines } from "../base/text/shown";

export function escape(text: string): string {
  return encodeEntities(shown(text));
}

export function escapeLines(text: string): string {
  return encodeEntities(shownLines(text));
}
