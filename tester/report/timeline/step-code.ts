/** Collects the code of each step: the lines that ran at the ends of its message, and the values that they read. */
import { groupBy } from "../../base/group-by";
import { nameOf, secondsOf, serverOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { Site } from "../../explain/locate/site";
import type { RunLines } from "../../explain/replay/lines-that-ran";
import { frameOf, type Frame } from "../html-frame";
import type { StoryStep } from "../story/step";
import { linesAt, type EndLine } from "./end-lines";
import { markFocus } from "./code-focus";
import { findEnds, type MessageEnd } from "./step-ends";
import { openingStep } from "./steps";
import type { CodeEnd, CodeSection } from "./timeline-data";

/** A turn with more lines shows its first ones. The tab "All code" has the others. */
const LINES_MAX = 150;

export interface RecordedRun {
  events: readonly TraceEvent[];
  servers: number;
  /** Absent if the run wasn't inspected. */
  lines: RunLines | undefined;
}

/** Returns the ends of each step. The code frame leads one end of the opening step. */
export function collectStepCode(run: RecordedRun, steps: readonly StoryStep[], site: Site | undefined): CodeEnd[][] {
  const opening = openingStep(steps);
  return steps.map((step, i) => codeOfStep(run, step, i === opening ? site : undefined));
}

function codeOfStep(run: RecordedRun, step: StoryStep, site: Site | undefined): CodeEnd[] {
  const { lines, events } = run;
  const found = lines === undefined ? [] : findEnds(events, lines, step);
  const siteTurn = site && lines?.turnAt(site.n);
  if (siteTurn !== undefined && !found.some(({ turn }) => turn.server === siteTurn.server))
    found.push({ turn: siteTurn, event: events[site!.n] });
  const nodes = [...groupBy(found, ({ turn }) => turn.server)];
  const ends = nodes.map(([node, own]) => codeOnNode(run, own, node === siteTurn?.server ? site : undefined));
  if (site !== undefined && siteTurn === undefined)
    ends.push({ n: site.n, title: "", when: "", sections: [frameSection(frameOf(site))] });
  const shown = ends.filter(({ sections }) => sections.length > 0);
  const isAtServer = ({ n }: CodeEnd): boolean => lines!.turnAt(n)!.n <= step.n && serverOf(events[n]) < run.servers;
  const main = shown.find(({ sections }) => sections[0].isFrame) ?? shown.findLast(isAtServer);
  if (main !== undefined) main.isMain = true;
  if (lines?.turnAt(step.n) === undefined) for (const end of shown) end.when = `earlier, ${end.when}`;
  return shown;
}

function codeOnNode(run: RecordedRun, ends: readonly MessageEnd[], site: Site | undefined): CodeEnd {
  const lists = ends.map((end) => linesAt(run.lines!, end, site));
  const siteTurn = site && run.lines!.turnAt(site.n);
  const atSite = lists[ends.findIndex(({ turn }) => turn === siteTurn)] ?? [];
  const inFile = atSite.filter(({ file }) => file === site!.file);
  const frame =
    site &&
    frameOf(site, new Map(inFile.map(({ line, values, note }) => [line, { values, note, look: "ran" as const }])));
  const framed = new Set(inFile.filter(({ line }) => frame!.lines.some(({ label }) => label === String(line))));
  const times = ends.map(({ turn }) => secondsOf(turn.atUs));
  const others = lists.map((lines, i) =>
    sectionsOf(lines.filter((line) => !framed.has(line)).slice(0, LINES_MAX), ends.length > 1 ? times[i] : undefined),
  );
  const last = ends.at(-1)!;
  const name = (node: NodeId): string => nameOf(node, run.servers);
  if (frame === undefined) markFocus(others.at(-1)!, last, run.events);
  return {
    n: last.event.n,
    title: `${name(last.turn.server)} ${ends.map((end) => describeEnd(end, name)).join(", and then ")}`,
    when: [...new Set([times[0], times.at(-1)])].join(" to "),
    sections: [...(frame === undefined ? [] : [frameSection(frame)]), ...others.flat()],
  };
}

function frameSection({ place, when, lines }: Frame): CodeSection {
  const marked = lines.findIndex(({ look }) => look?.startsWith("marked"));
  return { place, when, lines, isFrame: true, focus: Math.max(0, marked) };
}

function sectionsOf(lines: readonly EndLine[], time: string | undefined): CodeSection[] {
  return [...groupBy(lines, ({ file, within }) => `${file}:${within.line}`).values()].map((own) => {
    const [{ file, line, within }] = own;
    return {
      place: `${file}:${line}`,
      name: within.name,
      when: time && `at ${time}`,
      lines: own.map(({ line, text, values, note }) => ({ label: String(line), text, values, note, look: "ran" })),
    };
  });
}

function describeEnd({ event, turn }: MessageEnd, name: (node: NodeId) => string): string {
  const trigger = turn.trigger ?? event;
  if (event.kind === "send") return `sends the request to ${name(event.to)}`;
  if (event.kind === "apply") return `applies index ${event.index}`;
  if (event.kind === "answer") {
    const isPrompt = trigger.kind === "deliver" && trigger.call === event.call;
    return isPrompt ? `gets ${name(event.to)}'s request, and replies` : `replies to ${name(event.to)}`;
  }
  switch (trigger.kind) {
    case "deliver":
      return `gets ${name(trigger.from)}'s request`;
    case "return":
      return `gets ${name(trigger.from)}'s reply`;
    case "noreply":
      return `gets no reply from ${name(trigger.to)}`;
    case "fire":
      return "runs after a timer";
    case "boot":
      return "starts";
    case "start":
      return "gets a command";
    case "invoke":
      return "begins an operation";
    default:
      return "runs";
  }
}
