/**
 * Matches the places where a label may be cut: brackets and separators. It also matches JSON strings, to skip over
 * them.
 */
const TOKEN = /"(?:[^"\\]|\\.)*"|, ?|[()[\]{} ]/g;
const CLOSERS: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" };

/**
 * Shortens a text as little as possible so that it fits. An ellipsis replaces whole words or values, and brackets are
 * closed: `put("k", …)`. Returns "…" if not even the first word fits.
 */
export function abridge(text: string, fits: (form: string) => boolean): string {
  if (fits(text)) return text;
  let longest = "…";
  let closers = "";
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token === closers[0]) closers = closers.slice(1);
    if (/^[")\]}]/.test(token)) continue;
    closers = (CLOSERS[token] ?? "") + closers;
    const form = `${text.slice(0, index + token.length)}…${closers}`;
    if (!fits(form)) break;
    longest = form;
  }
  return longest;
}
