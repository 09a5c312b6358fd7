import { unescape } from "html-escaper";

/** For tests: returns the lines that a reader sees on a page. The cells of a table's row are separated by " | ". */
export function visibleLines(page: string): string[] {
  return page
    .slice(page.indexOf("<body>"))
    .replace(/<\/t[hd]>(?!<\/tr>)/g, " | ")
    .replace(/<\/(h\d|p|li|tr|header|summary|dd)>/g, "\n")
    .replace(/<[^>]*>/g, "")
    .split("\n")
    .map((line) => unescape(line).replace(/ +/g, " ").trim())
    .filter((line) => line !== "");
}
