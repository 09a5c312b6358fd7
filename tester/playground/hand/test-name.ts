/** Names a saved test. This is a separate file so that the page can import it without the simulator. */

/**
 * Returns the file name for a title: `figure-8` for "Figure 8". The name is empty if the title has no ASCII letter or
 * digit.
 */
export function testNameFor(title: string): string {
  const words =
    title
      .normalize("NFKD")
      .replace(/\p{M}/gu, "")
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? [];
  return words.join("-").slice(0, 60).replace(/-$/, "");
}
