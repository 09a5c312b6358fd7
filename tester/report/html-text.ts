/** Turns untrusted text into HTML. The pages' scripts use it too, so it needs nothing from Node. */
import { shown, shownLines } from "../base/text/shown";

export function escape(text: string): string {
  return encodeEntities(shown(text));
}

export function escapeLines(text: string): string {
  return encodeEntities(shownLines(text));
}

function encodeEntities(text: string): string {
  return text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}
