/** Measures a page's readability as the Flesch-Kincaid grade level of each paragraph. */

type Syllables = (text: string) => number;

const SENTENCES = new Intl.Segmenter("en", { granularity: "sentence" });
const WORDS = new Intl.Segmenter("en", { granularity: "word" });

/**
 * Returns the paragraphs and list items of a Markdown page as plain text, without code, tables, headings or pictures.
 */
export function paragraphsOf(page: string): string[] {
  const prose = page
    .replace(/^```[\s\S]*?^```$/gm, "")
    .replace(/<!--[\s\S]*?-->/g, "")
    .replace(/^(#|\||!\[).*$/gm, "")
    .replace(/^\s*([-*]|\d+\.) /gm, "\n")
    // File names and inline code count as one short word.
    .replace(/\[([^\]]*)\]\([^)]*\)/g, (_, text: string) => (/[/.]/.test(text) ? "Code" : text))
    .replace(/`[^`]+`/g, "Code")
    .replace(/[*_]/g, "");
  const paragraphs = prose.split(/\n\s*\n/).map((paragraph) => paragraph.replace(/\s+/g, " ").trim());
  return paragraphs.filter((paragraph) => paragraph !== "");
}

/**
 * Returns the US school grade level needed to read a text (Kincaid et al., 1975). A 15-year-old can easily read grade 9
 * text.
 */
export function gradeOf(text: string, syllables: Syllables): number {
  const words = [...WORDS.segment(text)].filter(({ isWordLike }) => isWordLike).map(({ segment }) => segment);
  if (words.length === 0) return 0;
  const sentences = [...SENTENCES.segment(text)].length;
  const sounds = words.reduce((sum, word) => sum + Math.max(1, syllables(word)), 0);
  return 0.39 * (words.length / sentences) + 11.8 * (sounds / words.length) - 15.59;
}
