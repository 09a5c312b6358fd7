/** Returns the quotation mark that the text has opened and not closed, or "". */
function openQuote(text: string): string {
  return (text.replace(/\\./g, "").match(/"/g)?.length ?? 0) % 2 === 1 ? '"' : "";
}

/**
 * Truncates `text` to at most `maxLength` characters, ending it with an ellipsis. A string that is cut keeps its
 * quotes.
 */
export function brief(text: string, maxLength = 60): string {
  if (text.length <= maxLength) return text;
  const prefix = text.slice(0, maxLength - 3);
  return `${prefix}…${openQuote(prefix)}`;
}

/** Truncates two different strings so that their first difference stays visible. */
export function truncateToDifference(a: string, b: string, maxLength = 60): [string, string] {
  let same = 0;
  while (same < a.length && a[same] === b[same]) same++;
  const isDifferenceVisible = same < maxLength - 15;
  const from = isDifferenceVisible ? 0 : same - 20;
  const cut = (text: string): string =>
    brief(from === 0 ? text : `${openQuote(text.slice(0, from))}…${text.slice(from)}`, maxLength);
  return [cut(a), cut(b)];
}
