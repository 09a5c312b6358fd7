import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { kitRoot } from "../base/kit-root";
import { handbookPages, standalone } from "./handbook";

const pages = handbookPages(kitRoot());
const ids = new Map(
  pages.map(({ path, markup }) => [path, new Set([...markup.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id))]),
);

test.each(pages.map((page) => [page.path, page] as const))("%s: links and pictures lead somewhere", (path, page) => {
  const dead = [...page.markup.matchAll(/(?:href|src)="(?!https?:)([^"#]*)#?([^"]*)"/g)].filter(([, link, anchor]) => {
    const target = link === "" ? path : posix.join(posix.dirname(path), link).replace(/\.html$/, ".md");
    return anchor === "" ? !existsSync(join(kitRoot(), target)) : !ids.get(target)?.has(anchor);
  });
  expect(dead.map(([link]) => link)).toEqual([]);
});

test("beside the code, a handout has its pictures in itself", () => {
  const handout = standalone(
    kitRoot(),
    pages.find(({ path }) => path === "labs/2a/README.md")!,
  );
  expect(handout).toContain('<img src="data:image/svg+xml;base64,');
  expect(handout).not.toMatch(/ src="(?!data:)/);
  expect(handout).toContain('href="labs/2b/README.html"');
});
