/**
 * The pages for students as HTML, at the paths that they have in the kit: `labs/2a/README.md` becomes `labs/2a/README.html`,
 * so their links and pictures lead where they did.
 */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import hljs from "highlight.js/lib/common";
import MarkdownIt from "markdown-it";
import { anchorOf, pagesOf } from "./doc-page";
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

function isForStudents(page: string): boolean {
  return /^(labs|docs\/students)\//.test(page);
}

/** All pages for students; labs come first. */
export function handbookPages(root: string): HandbookPage[] {
  const paths = pagesOf(root).filter(isForStudents);
  return paths
    .sort((a, b) => Number(b.startsWith("labs/")) - Number(a.startsWith("labs/")) || (a < b ? -1 : 1))
    .map((path) => {
      const text = readFileSync(join(root, path), "utf8");
      const markup = markdown
        .render(text)
        .replace(/(<a href="(?!\w+:)[^"#]*)\.md(?=["#])/g, "$1.html")
        // What is wider than a phone can be scrolled with the keyboard, too.
        .replace(/<(pre|table)>/g, '<$1 tabindex="0">');
      return { path, title: /^# (.+)$/m.exec(text)![1], markup };
    });
}

/** A page's markup for another place of the site, which has its pictures in itself and opens links beside it. */
export function standalone(root: string, { path, markup }: HandbookPage): string {
  const folder = posix.dirname(path);
  return markup
    .replace(/<img src="([^":]+)\.svg"/g, (_, name: string) => {
      const picture = readFileSync(join(root, folder, `${name}.svg`)).toString("base64");
      return `<img src="data:image/svg+xml;base64,${picture}"`;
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
export function writeHandbook(root: string, site: string, pages: readonly HandbookPage[]): void {
  for (const page of pages) {
    const file = join(site, page.path.replace(/\.md$/, ".html"));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, frame(pages, page));
    for (const [, picture] of page.markup.matchAll(/<img src="([^":]+)"/g))
      cpSync(join(root, dirname(page.path), picture), join(dirname(file), picture));
  }
  // A script, and not JSON: pages that are opened as files may load no other data.
  const sections = JSON.stringify(pages.flatMap(sectionsOf));
  writeFileSync(join(site, SEARCH_DATA), `var raftlabSections=${sections};`);
}
