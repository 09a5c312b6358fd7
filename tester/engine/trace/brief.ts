/** Truncates `text` to at most `most` characters, ending it with an ellipsis. */
export function brief(text: string, most = 60): string {
  return text.length > most ? `${text.slice(0, most - 3)}…` : text;
}

/** Truncates two different strings so that their first difference stays visible. */
export function truncateToDifference(a: string, b: string, most = 60): [string, string] {
  let same = 0;
  while (same < a.length && a[same] === b[same]) same++;
  const isSeen = same < most - 15;
  const from = isSeen ? 0 : same - 20;
  const cut = (text: string): string => brief(from === 0 ? text : `…${text.slice(from)}`, most);
  return [cut(a), cut(b)];
}
