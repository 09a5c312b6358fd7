/**
 * The pages for students as HTML, at the paths that they have in the kit: `labs/2a/README.md` becomes `labs/2a/README.html`,
 * so their links and pictures lead where they did.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import hljs from "highlight.js/lib/common";
import MarkdownIt from "markdown-it";
import type { Contents } from "../base/written-folder";
import { anchorOf } from "./doc-page";
import type { FoundSection } from "../playground/handbook/section";
import { escape } from "../report/markup";

/** Scripts and styles of these pages, in the site's own folder. */
const SEARCH_DATA = "handbook-search.js";

const markdown = new MarkdownIt({
  // Comments say which commands a test runs.
  html: true,
  highlight: (code, language) =>
    hljs.getLanguage(language) === undefined ? "" : hljs.highlight(code, { language }).value,
});
markdown.core.ruler.push("anchors", ({ tokens }) => {
  for (const [i, token] of tokens.entries())
    if (token.type === "heading_open") token.attrSet("id", anchorOf(tokens[i + 1].content));
});

/** A page for students: its path in the kit, its title, and its text as markup without a frame. */
export interface HandbookPage {
  path: string;
  title: string;
  markup: string;
}

/**
 * Returns the pages among these files; labs come first.
 * @param readings all that students read, by path
 */
export function handbookPages(readings: Contents): HandbookPage[] {
  return [...readings.keys()]
    .filter((path) => path.endsWith(".md"))
    .sort((a, b) => Number(b.startsWith("labs/")) - Number(a.startsWith("labs/")) || (a < b ? -1 : 1))
    .map((path) => {
      const text = readings.get(path)!.toString("utf8");
      const markup = markdown
        .render(text)
        .replace(/(<a href="(?!\w+:)[^"#]*)\.md(?=["#])/g, "$1.html")
        // What is wider than a phone can be scrolled with the keyboard, too.
        .replace(/<(pre|table)>/g, '<$1 tabindex="0">');
      return { path, title: /^# (.+)$/m.exec(text)?.[1] ?? path, markup };
    });
}

/** A page's markup for another place of the site, which has its pictures in itself and opens links beside it. */
export function standalone(readings: Contents, { path, markup }: HandbookPage): string {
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

/** The text under each heading, for the search. */
function sectionsOf({ path, title, markup }: HandbookPage): FoundSection[] {
  const [, ...parts] = markup.split(/<h[1-6] id="/);
  return parts.map((part) => {
    const [, anchor, heading, rest] = /^([^"]*)"[^>]*>(.*?)<\/h\d>([^]*)$/.exec(part)!;
    const link = `${path.replace(/\.md$/, ".html")}#${anchor}`;
    return { link, page: title, heading: textOf(heading), text: textOf(rest) };
  });
}

function textOf(markup: string): string {
  const text = markup.replace(/<!--[^]*?-->|<[^>]+>/g, " ");
  return markdown.utils.unescapeAll(text).replace(/\s+/g, " ").trim();
}

function navigation(pages: readonly HandbookPage[], shown: HandbookPage, up: string): string {
  const items = pages.map((page) => {
    const current = page === shown ? ' aria-current="page"' : "";
    return `<li><a href="${up}${page.path.replace(/\.md$/, ".html")}"${current}>${escape(page.title)}</a></li>`;
  });
  return `<ul>${items.join("")}</ul>`;
}

function frame(pages: readonly HandbookPage[], page: HandbookPage): string {
  const up = "../".repeat(page.path.split("/").length - 1);
  return `<!doctype html>
<html lang="en" data-up="${up}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(page.title)} – raftlab</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${up}handbook.css">
<script src="${up}${SEARCH_DATA}" defer></script>
<script src="${up}handbook.js" defer></script>
</head>
<body>
<header><a href="${up}index.html">Playground</a>
<search><input id="search" type="search" placeholder="Search" aria-label="Search" aria-controls="found"><ol id="found" hidden></ol></search></header>
<nav aria-label="Pages"><details open><summary>Pages</summary>${navigation(pages, page, up)}</details></nav>
<main class="article">${page.markup}</main>
</body>
</html>
`;
}

/** Writes all pages into the site, with their pictures and what their search knows. */
export function writeHandbook(readings: Contents, site: string, pages: readonly HandbookPage[]): void {
  const files = [
    ...[...readings].filter(([path]) => !path.endsWith(".md")),
    ...pages.map((page) => [page.path.replace(/\.md$/, ".html"), frame(pages, page)] as const),
  ];
  for (const [path, contents] of files) {
    mkdirSync(dirname(join(site, path)), { recursive: true });
    writeFileSync(join(site, path), contents);
  }
  // A script, and not JSON: pages that are opened as files may load no other data.
  const sections = JSON.stringify(pages.flatMap(sectionsOf));
  writeFileSync(join(site, SEARCH_DATA), `var raftlabSections=${sections};`);
}
