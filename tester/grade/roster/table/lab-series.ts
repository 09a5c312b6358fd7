/** Spells out a series of lab parts in a header: `2A-2C` becomes `Lab 2a Lab 2b Lab 2c`. */

/**
 * Matches several parts of one lab, as in `2A-2C`, `2A/B` or `2AB`. A letter that begins a word doesn't count as a
 * part.
 */
const SERIES =
  /(?<![\p{L}\d])(?:lab[ _-]?)?(\d)([a-f]+(?:\s*(?:[-–—]|\.\.|to|through|thru|[/+&,]|and)\s*(?:\1)?[a-f](?![\p{L}\d]))*)(?![\p{L}\d])/giu;

function lettersIn(series: string): string[] {
  const plain = series.toLowerCase().replace(/and|[\s\d]/g, "");
  const letters = plain.replace(/([a-f])(?:[-–—]|\.\.|to|through|thru)([a-f])/g, (_range, from: string, to: string) =>
    [..."abcdef"].filter((letter) => letter === from || (letter > from && letter <= to)).join(""),
  );
  return letters.match(/[a-f]/g) ?? [];
}

/** Replaces each range, such as `2A-2C`, with its first part. A list, such as `2A and 2C`, stays. */
export function collapseRanges(header: string): string {
  return header.replace(SERIES, (whole, number: string, series: string) =>
    /^[a-f]\s*(?:[-–—]|\.\.|to|through|thru)\s*\d?[a-f]$/i.test(series) ? `Lab ${number}${series[0]}` : whole,
  );
}

export function expandLabSeries(header: string): string {
  return header.replace(SERIES, (whole, number: string, series: string) => {
    const letters = lettersIn(series);
    const ascends = letters.every((letter, i) => i === 0 || letter > letters[i - 1]);
    return ascends && letters.length > 1 ? letters.map((letter) => `Lab ${number}${letter}`).join(" ") : whole;
  });
}
