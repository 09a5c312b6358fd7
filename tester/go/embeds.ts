/** Finds the files that `//go:embed` puts into a program. */

/** Returns the patterns in a Go file's `//go:embed` directives. */
export function embedPatternsIn(source: string): string[] {
  const words = [...source.matchAll(/^[ \t]*\/\/go:embed[ \t](.*)/gm)].flatMap(
    ([, rest]) => rest.match(/"[^"]*"|`[^`]*`|\S+/g) ?? [],
  );
  return words.map((word) => word.replace(/^(["`])(.*)\1$/, "$2"));
}

/**
 * Whether a pattern embeds the file at this path, relative to the package. A folder embeds all its files except hidden
 * ones.
 */
export function isEmbedded(pattern: string, path: string): boolean {
  const globs = pattern.replace(/^all:/, "").split("/");
  const segments = path.split("/");
  const isHidden = !pattern.startsWith("all:") && segments.slice(globs.length).some((segment) => /^[._]/.test(segment));
  return !isHidden && globs.every((glob, i) => i < segments.length && matches(glob, segments[i]));
}

/** Matches a glob with `*`, `?` and `[a-z]`, in time proportional to the product of the two lengths. */
function matches(glob: string, name: string): boolean {
  const letters = [...name];
  // The lengths of the prefixes of the name that the glob can match so far, in ascending order.
  let reached = [0];
  for (const part of glob.match(/\[[^\]]+\]|./gu) ?? []) {
    if (part === "*") reached = [...Array(letters.length + 1).keys()].filter((at) => at >= reached[0]);
    else
      reached = reached.filter((at) => at < letters.length && matchesCharacter(part, letters[at])).map((at) => at + 1);
  }
  return reached.includes(letters.length);
}

function matchesCharacter(part: string, letter: string): boolean {
  if (!/^\[.+\]$/.test(part)) return part === "?" || part === letter;
  const ranges = [...part.replace(/^\[\^?|\]$/g, "").matchAll(/(.)(?:-(.))?/gu)];
  return ranges.some(([, low, high = low]) => low <= letter && letter <= high) !== part.startsWith("[^");
}
