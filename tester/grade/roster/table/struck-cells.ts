/** Finds the text in a workbook that is struck through or raised. The library doesn't read fonts. */

/** Returns the children of one list in the styles, each without its tag's name. */
function entriesOf(styles: string, list: string, tag: string): string[] {
  const body = styles.split(new RegExp(`</?(?:\\w+:)?${list}\\b`)).at(1) ?? "";
  return body.split(new RegExp(`<(?:\\w+:)?${tag}\\b`)).slice(1);
}

const STRIKE = /<(\w+:)?strike\b(?!\s+val=["'](0|false))/;

/** Returns a function that lists the struck cells in a sheet's XML, such as `B2`. */
export function struckCellFinder(styles = ""): (sheet?: string) => Set<string> {
  const fonts = entriesOf(styles, "fonts", "font").map((font) => STRIKE.test(font));
  const formats = entriesOf(styles, "cellXfs", "xf").map((xf) => fonts[Number(/\sfontId=["'](\d+)/.exec(xf)?.[1])]);
  return (sheet = "") => {
    const cells = formats.includes(true) ? (sheet.match(/<(?:\w+:)?c\s[^<>]*>/g) ?? []) : [];
    const struck = cells.filter((tag) => formats[Number(/\ss=["'](\d+)/.exec(tag)?.[1])]);
    return new Set(struck.flatMap((tag) => /\sr=["'](\w+)/.exec(tag)?.[1] ?? []));
  };
}

const RAISED = /<(\w+:)?vertAlign\s+val=["']su/;

/** Puts a `|` between a struck or raised digit and a plain one. Otherwise, a struck 3 before a 5 would read as 35. */
export function withMarkedDigitsApart(xml: string): string {
  // Each fourth piece is a run of text, and nothing lies between two runs of one cell.
  const pieces = xml.split(/(<\/?(?:\w+:)?r>)/);
  const isMarked = (run: string): boolean => STRIKE.test(run) || RAISED.test(run);
  const isAtBorder = (run: string, i: number): boolean =>
    i % 4 === 2 && pieces[i - 2] === "" && /\d</.test(pieces[i - 4]) && isMarked(run) !== isMarked(pieces[i - 4]);
  return pieces.map((piece, i) => (isAtBorder(piece, i) ? piece.replace(/>(?=\d)/, ">|") : piece)).join("");
}
