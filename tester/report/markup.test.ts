import * as fc from "fast-check";
import { unescape } from "html-escaper";
import { anyText } from "../base/text/any-text.fixture";
import { shown } from "../base/text/shown";
import { renderDocument, escape } from "./markup";

/** Hostile strings, mixed with random ones. */
const texts = fc.oneof(
  anyText(),
  fc
    .array(fc.constantFrom("<", ">", "&", '"', "'", "</script>", "<!--", "<script>", "&lt;", "=", "\n"))
    .map((all) => all.join("")),
);

test("escaped text has no markup delimiters and decodes to its display form", async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      expect(escape(text)).not.toMatch(/[<>"']/);
      expect(unescape(escape(text))).toBe(shown(text));
    }),
  );
});

test("embedded data can't break out of its script tag and round-trips unchanged", async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      const page = renderDocument({ title: text, style: "", body: "", script: "run();", data: { text } });
      expect(page.match(/<\/script/gi)).toHaveLength(2);
      expect(page.match(/<script/gi)).toHaveLength(2);
      expect(page).not.toContain("<!--");
      const [, data] = /<script type="application\/json" id="data">(.*?)<\/script>/s.exec(page)!;
      expect(JSON.parse(data)).toEqual({ text });
    }),
  );
});

test("the content security policy blocks external resources and allows only the page's script", () => {
  const quiet = renderDocument({ title: "", style: "", body: "" });
  expect(quiet).toContain(`content="default-src 'none'; style-src 'unsafe-inline'"`);
  const lively = renderDocument({ title: "", style: "", body: "", script: "run();" });
  expect(lively).toMatch(/content="default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-[\w+/]{43}='"/);
});
