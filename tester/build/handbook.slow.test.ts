import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { kitRoot } from "../base/kit-root";
import { buildRelease } from "./course-sources/release";
import { renderHandbookPages, renderEmbeddedPage } from "./handbook";
import { collectReadings } from "./handout/readings";

const readings = collectReadings(buildRelease(kitRoot()));
const pages = renderHandbookPages(readings);
const ids = new Map(
  pages.map(({ path, markup }) => [path, new Set([...markup.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id))]),
);

test.each(pages.map((page) => [page.path, page] as const))("%s has no broken links or images", (path, page) => {
  const dead = [...page.markup.matchAll(/(?:href|src)="(?!https?:)([^"#]*)#?([^"]*)"/g)].filter(([, link, anchor]) => {
    const target = link === "" ? path : posix.join(posix.dirname(path), link).replace(/\.html$/, ".md");
    return anchor === "" ? !existsSync(join(kitRoot(), target)) : !ids.get(target)?.has(anchor);
  });
  expect(dead.map(([link]) => link)).toEqual([]);
});

test("a standalone handout page embeds its images", () => {
  const readme = renderEmbeddedPage(
    readings,
    pages.find(({ path }) => path === "labs/2a/README.md")!,
  );
  expect(readme).toContain('<img src="data:image/svg+xml;base64,');
  expect(readme).not.toMatch(/ src="(?!data:)/);
  expect(readme).toContain('href="docs/students/interface.html"');
});

test.each(["2a", "3b", "px-2"])("with only lab %s, no page links to another lab part", (lab) => {
  const some = renderHandbookPages(collectReadings(buildRelease(kitRoot(), [lab])));
  const links = some.flatMap(({ path, markup }) =>
    [...markup.matchAll(/href="(?!https?:)([^"#]+)/g)].map(([, link]) => posix.join(posix.dirname(path), link)),
  );
  expect(links).toContain("docs/students/interface.html");
  expect(links).toContain("docs/students/glossary.html");
  expect(links.filter((link) => link.startsWith("labs/") && !link.startsWith(`labs/${lab}/`))).toEqual([]);
});
