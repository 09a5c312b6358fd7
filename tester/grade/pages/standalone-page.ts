/**
 * Embeds the timelines in a student's page, so that it is one file. A platform serves each file as a separate download,
 * so a link to another file wouldn't work.
 */
import { join } from "node:path";
import { unique } from "../../base/lists";
import { readText } from "../../base/read-text";
import { isFile } from "../../base/disk";
import { pageFolder } from "./markup";
import { TIMELINES } from "./timelines";

const LINK = new RegExp(`href="(${TIMELINES}/[\\w-]+\\.html)"`, "g");
const POLICY = /(?<=<meta http-equiv="Content-Security-Policy" content=")[^"]*/;

/** A timeline covers the page while a link points at it. Until then it keeps its size, which its script measures. */
const STYLE = `<style>
.timeline { position: fixed; inset: 0; z-index: 9; display: flex; flex-direction: column; visibility: hidden; background: Canvas; }
.timeline:target { visibility: visible; }
.timeline a { padding: 8px 16px; }
.timeline iframe { flex: 1; border: 0; }
</style>`;

function frameOf(timeline: string, i: number): string {
  const text = timeline.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
  return `<div class="timeline" id="timeline-${i}"><a href="#timeline-link-${i}">Back to your grade</a><iframe title="Timeline" srcdoc="${text}"></iframe></div>`;
}

/**
 * Returns the `script-src` rule for the page's Content Security Policy. A frame inherits that policy, so it must allow
 * the timelines' scripts, and still no other.
 */
function scriptRule(timelines: readonly string[]): string {
  const hashes = timelines.flatMap((timeline) => POLICY.exec(timeline)?.[0].match(/'sha256-[\w+/=]+'/g) ?? []);
  return hashes.length === 0 ? "" : `; script-src ${unique(hashes).join(" ")}`;
}

/** Returns a page with the timelines that it links to. @param folder the page's folder */
export function withTimelinesInside(page: string, folder: string): string {
  const links = unique([...page.matchAll(LINK)].map(([, link]) => link));
  const files = links.filter((link) => isFile(join(folder, link)));
  if (files.length === 0) return page;
  const timelines = files.map((link) => readText(folder, link));
  const anchored = new Set<number>();
  const relink = (whole: string, link: string): string => {
    const i = files.indexOf(link);
    const anchor = anchored.has(i) ? "" : ` id="timeline-link-${i}"`;
    anchored.add(i);
    return i < 0 ? whole : `href="#timeline-${i}"${anchor}`;
  };
  return page
    .replace(LINK, relink)
    .replace(POLICY, (policy) => policy + scriptRule(timelines))
    .replace("</head>", `${STYLE}\n</head>`)
    .replace("</body>", () => `${timelines.map(frameOf).join("\n")}\n</body>`);
}

/** Returns a submission's page from a graded folder. The same grades give the same bytes. */
export function standalonePage(out: string, submission: string): string {
  const folder = join(out, pageFolder("students", submission));
  return withTimelinesInside(readText(folder, "index.html"), folder);
}
