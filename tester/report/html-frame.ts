/**
 * Builds and renders the code frame of every HTML page: an excerpt of the student's code that wraps long lines, marks
 * one line, and shows the values that the lines read. A `Site` says which line to mark, and `within` which function. If
 * the site has a `listing` (the lines that ran for one request), the frame shows that instead.
 */
import { shownLine } from "../base/text/shown";
import { brief } from "../engine/trace/brief";
import type { Site } from "../explain/locate/site";
import type { ProbedValue } from "../explain/replay/probed";
import { briefConditionNote, formatPlace } from "../explain/replay/ran-line";
import { cutExcerpt } from "./excerpt";
import { escape } from "./html-text";

export interface FrameLine {
  /** The line's number, after its file's name if that isn't the frame's. */
  label: string;
  text: string;
  /**
   * The frame's line is `marked`, or `marked neutral` if the run has no evidence against it. `ran` is another line that
   * ran in the same event.
   */
  look?: "marked" | "marked neutral" | "ran" | undefined;
  values?: string | undefined;
  /** A fact about the line, such as "this was true". */
  note?: string | undefined;
}

/** A code excerpt, ready to render. It is plain JSON, so that the grader can save it. */
export interface Frame {
  /** The file and line: `raft.ts:12`. */
  place: string;
  /** The function, the node and the time: `in start, on S0 at 1.320 s`. */
  when: string;
  lines: FrameLine[];
}

/** The maximum number of lines in a frame. */
const LINES_MAX = 13;
/**
 * The maximum for a listing, which shows only the lines that ran. It is lower because a listing also has the first line
 * of each function.
 */
const LISTED_MAX = 10;
/** The fraction of a frame's lines above the marked one. It is smaller for a true condition, whose body matters. */
const SHARE_ABOVE = { usually: 0.65, ofTrueCondition: 0.4 };
/** Only generated code has longer lines. */
const LINE_MAX = 1_000;
const VALUES_MAX = 8;

/** Matches a comment, a string, a keyword of any supported language, or the name in a call. */
const TOKEN =
  /(\/\/.*|\/\*.*?(?:\*\/|$))|("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`)|(?<![.\w])(async|await|break|case|catch|class|const|continue|default|defer|else|export|false|for|func|function|go|if|import|let|new|nil|null|of|private|range|readonly|return|select|switch|this|throw|true|try|type|undefined|var|void|while)\b|(\b\w+(?=\())|\w+|[^]/gu;
/** The HTML tag for each capture group of `TOKEN`: comment, string, keyword and call. */
const TOKEN_TAGS = ["small", "q", "b", "i"];

const MARKERS = { marked: "▲ ", "marked neutral": "▸ ", ran: "" };

export function formatValues(values: readonly ProbedValue[] = []): string {
  return values
    .slice(0, VALUES_MAX)
    .map(({ text, value }) => `${text} = ${value}`)
    .join(", ");
}

export function frameLook({ isUnmarked }: Site): FrameLine["look"] {
  return isUnmarked ? "marked neutral" : "marked";
}

/** @param ran what is known about the other lines of the file that ran in the site's event, by their numbers */
export function buildFrame(site: Site, ran: ReadonlyMap<number, Partial<FrameLine>> = new Map()): Frame {
  const { file, line, within, listing } = site;
  const shareAbove = site.isTrue ? SHARE_ABOVE.ofTrueCondition : SHARE_ABOVE.usually;
  const marked = { look: frameLook(site), values: formatValues(site.values), note: site.note };
  const lines = cutExcerpt(site, listing ? LISTED_MAX : LINES_MAX, shareAbove).map((each): FrameLine => {
    const label = each.file === file ? `${each.line}` : formatPlace(each);
    if (listing) return { label, text: each.text, values: formatValues(each.values), note: briefConditionNote(each) };
    return { ...(each.line === line ? marked : ran.get(each.line)), label, text: each.text };
  });
  return { place: `${file}:${line}`, when: `${within.name ? `in ${within.name}, ` : ""}${site.when}`, lines };
}

function highlightSyntax(code: string): string {
  return code.replace(TOKEN, (token: string, ...groups: unknown[]) => {
    const tag = TOKEN_TAGS.find((_, i) => groups[i] !== undefined);
    return tag === undefined ? escape(token) : `<${tag}>${escape(token)}</${tag}>`;
  });
}

/** Returns the items of an `<ol class="src">`. The indentation that all lines share is removed. */
export function renderSourceItems(lines: readonly FrameLine[]): string {
  const texts = lines.map(({ text }) => shownLine(brief(text.replaceAll("\t", "  ").trimEnd(), LINE_MAX)));
  const shared = texts.reduce((least, text) => (text === "" ? least : Math.min(least, text.search(/\S/))), LINE_MAX);
  const items = lines.map(({ label, look, values, note }, i) => {
    const indent = Math.max(0, texts[i].search(/\S/) - shared);
    const facts = `${values ? `<samp>${escape(values)}</samp>` : ""}${note ? `<em>${escape(note)}</em>` : ""}`;
    const number = `<span>${MARKERS[look ?? "ran"]}${escape(label)}</span>`;
    const code = `<code>${highlightSyntax(texts[i].trim())}</code>`;
    const followsGap = i > 0 && Number(label) !== Number(lines[i - 1].label) + 1;
    return `<li${look ? ` class="${look}"` : ""}${followsGap ? " data-apart" : ""}>${number}<div style="--indent:${indent}ch">${code}${facts}</div></li>`;
  });
  return items.join("\n");
}

export function renderFrame({ place, when, lines }: Frame): string {
  return `<div class="head"><b>Your code</b> <small><bdi class="place">${escape(place)}</bdi>, ${escape(when)}</small></div>
<ol class="src">${renderSourceItems(lines)}</ol>`;
}
