/** Parses documentation pages for their headings and links, and finds the pages that source files cite. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { anchorOf } from "../../build/handbook";

const PLACES = ["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md", "docs", "labs"];

/** Returns all documentation pages, relative to `root`. */
export function pagesOf(root: string): string[] {
  return PLACES.flatMap((place) =>
    place.endsWith(".md")
      ? [place]
      : readdirSync(join(root, place), { recursive: true, encoding: "utf8" }).map((name) => `${place}/${name}`),
  ).filter((page) => page.endsWith(".md"));
}

function anchorsOf(text: string): string[] {
  const prose = text.replace(/^```[\s\S]*?^```/gm, "");
  return [...prose.matchAll(/^#+ (.+)$/gm)].map(([, heading]) => anchorOf(heading));
}

export interface Citation {
  page: string;
  anchor?: string;
}

/** Returns a page's links to other pages and to its own sections. */
export function linksOf(page: string, text: string): Citation[] {
  return [...text.matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)].map(([, link, anchor]) => ({
    page: link === "" ? page : join(dirname(page), link),
    anchor,
  }));
}

/** Returns the pages that a source cites by path (`docs/students/limits.md#time-limits`) or by name (`SECURITY.md`). */
export function citationsIn(text: string): Citation[] {
  const cited = /(?<![\w./-])((?:docs|labs)\/[\w./-]+\.md|[A-Z]{3,}\.md)(?:#([\w-]+))?/g;
  return [...text.matchAll(cited)].map(([, page, anchor]) => ({ page, anchor }));
}

export function deadLinks(root: string, citations: readonly Citation[]): string[] {
  return citations.flatMap(({ page, anchor }) => {
    const text = readIfExists(join(root, page));
    if (text === undefined) return [page];
    return anchor === undefined || anchorsOf(text).includes(anchor) ? [] : [`${page}#${anchor}`];
  });
}

/** Returns a file's text, `""` for a folder, or undefined if the path doesn't exist. */
function readIfExists(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EISDIR" ? "" : undefined;
  }
}
