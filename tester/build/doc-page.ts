/** A page for people: its headings, its links, and the pages that sources cite. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** Folders and files with pages in them. */
const PLACES = ["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md", "docs", "labs"];

/** All pages for people, relative to `root`. */
export function pagesOf(root: string): string[] {
  return PLACES.flatMap((place) =>
    place.endsWith(".md")
      ? [place]
      : readdirSync(join(root, place), { recursive: true, encoding: "utf8" }).map((name) => `${place}/${name}`),
  ).filter((page) => page.endsWith(".md"));
}

/** What `#…` names a heading by, as GitHub derives it. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .replaceAll(" ", "-");
}

/** What `#…` may name on a page. */
function anchorsOf(text: string): string[] {
  const prose = text.replace(/^```[\s\S]*?^```/gm, "");
  return [...prose.matchAll(/^#+ (.+)$/gm)].map(([, heading]) => anchorOf(heading));
}

/** A page that a text names, and perhaps a section of it. */
export interface Citation {
  page: string;
  anchor?: string;
}

/** The links of a page to others, and within itself. */
export function linksOf(page: string, text: string): Citation[] {
  return [...text.matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)].map(([, link, anchor]) => ({
    page: link === "" ? page : join(dirname(page), link),
    anchor,
  }));
}

/** The pages that a source names by their path, as `docs/students/limits.md#time-limits`, or by a name in capitals, as `SECURITY.md`. */
export function citationsIn(text: string): Citation[] {
  const cited = /(?<![\w./-])((?:docs|labs)\/[\w./-]+\.md|[A-Z]{3,}\.md)(?:#([\w-]+))?/g;
  return [...text.matchAll(cited)].map(([, page, anchor]) => ({ page, anchor }));
}

/** Citations that lead nowhere: there is no such file, or no such section on its page. */
export function deadEnds(root: string, citations: readonly Citation[]): string[] {
  return citations.flatMap(({ page, anchor }) => {
    const text = textOf(join(root, page));
    if (text === undefined) return [page];
    return anchor === undefined || anchorsOf(text).includes(anchor) ? [] : [`${page}#${anchor}`];
  });
}

/** `""` for a folder; `undefined` where there is nothing. */
function textOf(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EISDIR" ? "" : undefined;
  }
}
