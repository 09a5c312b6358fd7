import { renderDocument } from "../../report/markup";
import { folderWith } from "../folder/files.fixture";
import { standalonePage } from "./standalone-page";

const LINK = '<a href="timelines/1.html">Timeline</a>';
const TIMELINE = renderDocument({ title: "", style: "", body: "<p>$& &amp; </body></p>", script: 'draw("1")' });

function pageWith(body: string): string {
  const out = folderWith({
    "students/ann/index.html": renderDocument({ title: "", style: "", body }),
    "students/ann/timelines/1.html": TIMELINE,
    "students/ann/timelines/2.html": "unlinked",
    "instructor/ann/timelines/1.html": "hidden",
  });
  return standalonePage(out, "ann");
}

test("a page holds each timeline that it links to, once and unchanged, and no other", () => {
  const page = pageWith(LINK + LINK);
  const frames = [...page.matchAll(/srcdoc="([^"]*)"/g)];
  expect(frames.map(([, text]) => text.replaceAll("&quot;", '"').replaceAll("&amp;", "&"))).toEqual([TIMELINE]);
  expect(page.match(/href="[^"]*"/g)).toEqual(['href="#timeline-0"', 'href="#timeline-0"', 'href="#timeline-link-0"']);
});

test("its policy allows the timelines' script, and otherwise none", () => {
  const ruleIn = (page: string): string | undefined => /script-src [^;"]*/.exec(page)?.[0];
  expect(ruleIn(pageWith(LINK))).toBe(ruleIn(TIMELINE)!);
  expect(ruleIn(pageWith(""))).toBeUndefined();
});
