/** The possible results of a test. The key is used in the page's data, and the symbol and the word are displayed. */
export const MARKS = {
  p: { sign: "✓", word: "passed" },
  f: { sign: "✕", word: "failed" },
  u: { sign: "?", word: "unknown" },
  s: { sign: "–", word: "not started" },
  n: { sign: "·", word: "not run" },
  r: { sign: "/", word: "rejected" },
  x: { sign: "!", word: "fault" },
} as const;

export type Mark = keyof typeof MARKS;
