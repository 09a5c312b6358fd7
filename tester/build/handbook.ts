/**
 * Renders the students' Markdown pages as HTML, for the handbook on the course's static site. They keep their paths
 * (`labs/2a/README.md` becomes `labs/2a/README.html`), so their relative links and images still work.
 *
 * The site must work under any path that a university offers, and request nothing after a page has loaded. VitePress
 * needs the site's path at build time, and brings Vue and Vite. Eleventy has no search. Both would need our links and
 * pictures changed.
 */
import { posix } from "node:path";
import hljs from "highlight.js/lib/common";
import MarkdownIt from "markdown-it";
import type { FolderContents } from "../base/written-folder";
import type { FoundSection } from "../playground/handbook/section";
import { escape } from "../report/markup";
import { withoutFetching } from "../report/run-commands";

const SEARCH_DATA = "handbook-search.js";

const markdown = new MarkdownIt({
  // Enable HTML to keep the pages' HTML comments invisible. They include directions for the test that runs a page's
  // commands.
  html: true,
  highlight: (code, language) =>
    hljs.getLanguage(language) === undefined ? "" : hljs.highlight(code, { language }).value,
});
markdown.core.ruler.push("anchors", ({ tokens }) => {
  for (const [i, token] of tokens.entries())
    if (token.type === "heading_open") token.attrSet("id", anchorOf(tokens[i + 1].content));
});

/** Returns the path that a file of the course has on the site. */
export function sitePathOf(path: string): string {
  return path.replace(/\.md$/, ".html");
}

export interface HandbookPage {
  path: string;
  /** The path of the rendered page. */
  link: string;
  title: string;
  markup: string;
}

/**
 * Renders the Markdown pages among these files. Lab pages come first.
 *
 * @param readings all documentation files for students, keyed by path
 */
export function renderHandbookPages(readings: FolderContents): HandbookPage[] {
  return [...readings.keys()]
    .filter((path) => path.endsWith(".md"))
    .sort((a, b) => Number(b.startsWith("labs/")) - Number(a.startsWith("labs/")) || (a < b ? -1 : 1))
    .map((path) => {
      const text = readings.get(path)!.toString("utf8");
      const markup = markdown
        .render(withoutFetching(text))
        .replace(/(<a href="(?!\w+:)[^"#]*)\.md(?=["#])/g, "$1.html")
        .replace(/<p>(<img src="([^"]+)" alt="([^"]*)">)<\/p>/g, (whole, image: string, link: string, alt: string) =>
          // An image has no pause button, so an animation stays collapsed until the reader opens it.
          readings.get(posix.join(posix.dirname(path), link))?.includes("@keyframes")
            ? `<details><summary>${alt}</summary>${image}</details>`
            : whole,
        )
        // Let keyboard users scroll blocks that are wider than the screen.
        .replace(/<(pre|table)>/g, '<$1 tabindex="0">');
      return { path, link: sitePathOf(path), title: /^# (.+)$/m.exec(text)?.[1] ?? path, markup };
    });
}

/** Returns a page's HTML for embedding elsewhere in the site. SVG images are inlined, and links open in a new tab. */
export function renderEmbeddedPage(readings: FolderContents, { path, markup }: HandbookPage): string {
  const folder = posix.dirname(path);
  return markup
    .replace(/<img src="([^":]+)"/g, (_, link: string) => {
      const path = posix.join(folder, link);
      const picture = path.endsWith(".svg") ? readings.get(path)?.toString("base64") : undefined;
      return `<img src="${picture === undefined ? path : `data:image/svg+xml;base64,${picture}`}"`;
    })
    .replace(
      /<a href="(?!\w+:|#)([^"]+)"/g,
      (_, link: string) => `<a target="_blank" href="${posix.join(folder, link)}"`,
    );
}

/** Returns the text under each heading, for the search index. */
function sectionsOf({ link, title, markup }: HandbookPage): FoundSection[] {
  const [, ...parts] = markup.split(/<h[1-6] id="/);
  return parts.map((part) => {
    const [, anchor, heading, rest] = /^([^"]*)"[^>]*>(.*?)<\/h\d>([^]*)$/.exec(part)!;
    return { link: `${link}#${anchor}`, page: title, heading: stripMarkup(heading), text: stripMarkup(rest) };
  });
}

function stripMarkup(markup: string): string {
  const text = markup.replace(/<!--[^]*?-->|<[^>]+>/g, " ");
  return markdown.utils.unescapeAll(text).replace(/\s+/g, " ").trim();
}

function renderNavigation(pages: readonly HandbookPage[], currentPage: HandbookPage, toRoot: string): string {
  const items = pages.map((page) => {
    const current = page === currentPage ? ' aria-current="page"' : "";
    return `<li><a href="${toRoot}${page.link}"${current}>${escape(page.title)}</a></li>`;
  });
  return `<ul>${items.join("")}</ul>`;
}

function renderDocument(pages: readonly HandbookPage[], page: HandbookPage): string {
  const toRoot = "../".repeat(page.path.split("/").length - 1);
  return `<!doctype html>
<html lang="en" data-up="${toRoot}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(page.title)} – raftlab</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${toRoot}handbook.css">
<script src="${toRoot}${SEARCH_DATA}" defer></script>
<script src="${toRoot}handbook.js" defer></script>
</head>
<body>
<header><a href="${toRoot}index.html">Playground</a>
<search><input id="search" type="search" placeholder="Search" aria-label="Search" aria-controls="found"><ol id="found" hidden></ol></search></header>
<nav aria-label="Pages"><details open><summary>Pages</summary>${renderNavigation(pages, page, toRoot)}</details></nav>
<main class="article">${page.markup}</main>
</body>
</html>
`;
}

/** Returns all pages of the site, with the files that they link to and the search index. */
export function renderHandbook(readings: FolderContents): [path: string, contents: string | Buffer][] {
  const pages = renderHandbookPages(readings);
  return [
    ...[...readings].filter(([path]) => !path.endsWith(".md")),
    ...pages.map((page): [string, string] => [page.link, renderDocument(pages, page)]),
    // A script rather than JSON, because a page opened from a file: URL can't fetch data.
    [SEARCH_DATA, `var raftlabSections=${JSON.stringify(pages.flatMap(sectionsOf))};`],
  ];
}

/** Returns the anchor that GitHub generates for a heading. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .replaceAll(" ", "-");
}
