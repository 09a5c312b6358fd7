/** For tests: returns the lines that a reader sees on a page. The cells of a table's row are separated by " | ". */
export function visibleLines(page: string): string[] {
  return page
    .slice(page.indexOf("<body>"))
    .replace(/<\/t[hd]>(?!<\/tr>)/g, " | ")
    .replace(/<\/(h\d|p|li|tr|header|summary|dd)>/g, "\n")
    .replace(/<[^>]*>/g, "")
    .replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)))
    .split("\n")
    .map((line) => line.replace(/ +/g, " ").trim())
    .filter((line) => line !== "");
}
