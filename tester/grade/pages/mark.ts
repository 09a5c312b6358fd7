/** The possible results of a test. The key appears in the page's data, and the sign and the word appear on the page. */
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
