import { linksIn } from "./links";

function targetsOf(text: string): string[] {
  return linksIn("labs/2a/README.md", Buffer.from(text)).map((path) => path.replace("labs/2a/", ""));
}

test.each([
  ['[`a`](a.md#part "title") [![b](img/b.png)](c(1).pdf)', ["a.md", "img/b.png", "c(1).pdf"]],
  ["[a](<my notes.md>) [b](my%20slides.pdf?page=2) [c](100%.md)", ["my notes.md", "my slides.pdf", "100%.md"]],
  ["[a][1]\r\n\r\n[1]: ../shared/a.svg\r\n", ["labs/shared/a.svg"]],
  ["<img src='a.png'> <a href=\"/starter/b.ts\">", ["a.png", "starter/b.ts"]],
  ["[a](https://example.com/a.md) [b](#b) [c](mailto:c@example.com)", []],
  ["<!-- [a](a.md) -->\n`[b](b.md)`\n\n```ts\nrows[0](c.md)\n```\n[d](d.md)", ["d.md"]],
])("%j links to %j", (text, targets) => expect(targetsOf(text)).toEqual(targets));
