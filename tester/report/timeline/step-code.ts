/**
 * Collects the code that the timeline page shows for each step of a run's narrative: the lines that ran at the two ends
 * of the step's message (its sender and its receiver), and the values that they read.
 *
 * `site` is the line that the failure's report marks, and the frame is the code excerpt around it. A turn is a node's
 * handling of one event. A `MessageEnd` is one turn that took part in the step, and a `CodeEnd` is all of one node's
 * code, in a section for each function.
 */
import { shouldThrowHiddenErrors } from "../../base/fault";
import { formatSeconds, serverOf, methodName } from "../../engine/trace/event";
import { RAFT_NUMBERS } from "../../engine/trace/numbers";
import { clauseOf, type Vocabulary } from "../../engine/trace/sentences";
import type { Site } from "../../explain/locate/site";
import type { LoggedTurn } from "../../explain/replay/logged-turns";
import type { Recording } from "../../explain/replay/recording";
import { protocolIn } from "../../protocols/protocols";
import { buildFrame, type FrameLine } from "../html-frame";
import type { NarrativeStep } from "../narrative/step";
import { collectEndLines, withoutClutter } from "./end-lines";
import { collectRequestLines, type EndLine } from "./service-lines";
import { findEnds, type MessageEnd } from "./step-ends";
import { findOpeningStep } from "./steps";
import type { CodeEnd, CodeSection } from "./timeline-data";
import type { TraceIndex } from "../../explain/trace-index";
import { isKind } from "../../explain/search-lists";

type Position = [section: CodeSection, line: number];

const LAST_WORDS_OF_STRINGS = /\w+(?=["'`])/g;
/** A function with at most this many lines only passes a request on. */
const WRAPPER_LINES = 5;

/**
 * Chooses the line to scroll to when the timeline page shows the code that sent or received a message. A turn (a node's
 * handling of one event) may run much other code before it gets to that line.
 *
 * Sets the `focus` (the line to scroll to) of one of the sections, each of which has the lines that ran in one
 * function. The default is the first line of the first section.
 */
export function markFocus(sections: readonly CodeSection[], end: MessageEnd, run: TraceIndex): void {
  const [section, line] = findFocus(sections, end, run) ?? [sections.at(0), 0];
  if (section !== undefined) section.focus = line;
}

/** Sending a request and reading its reply both focus on its call. Receiving a request focuses on its handler. */
function findFocus(
  sections: readonly CodeSection[],
  { event, turn: { trigger, effects } }: MessageEnd,
  { calls }: TraceIndex,
): Position | undefined {
  const message = event.kind === "send" ? event : trigger?.kind === "fire" ? effects.find(isKind("send")) : trigger;
  const request = message && "call" in message && calls.get(message.call)?.send;
  if (!request) return undefined;
  const method = methodName(request.method).toLowerCase();
  if (message.kind === "deliver") {
    const handler = sections.find((each) => each.name?.toLowerCase() === method);
    return handler && [handler, 0];
  }
  const call = findCall(sections, method);
  return call && (message.kind === "send" ? call : [call[0], 0]);
}

/** Finds the line that names a method in a string. If a short wrapper function has it, prefers the wrapper's call. */
function findCall(sections: readonly CodeSection[], method: string): Position | undefined {
  const call = findLine(sections, (text) => text.toLowerCase().match(LAST_WORDS_OF_STRINGS)?.includes(method) ?? false);
  const wrapper = call && call[0].lines.length <= WRAPPER_LINES ? call[0].name : undefined;
  const others = sections.filter((each) => each !== call?.[0]);
  return (wrapper === undefined ? undefined : findLine(others, (text) => text.includes(`${wrapper}(`))) ?? call;
}

function findLine(sections: readonly CodeSection[], matches: (text: string) => boolean): Position | undefined {
  const positions = sections.map((each): Position => [each, each.lines.findIndex(({ text }) => matches(text))]);
  return positions.find(([, line]) => line >= 0);
}

/**
 * Returns the code at each end of each step. In the step at which the page opens, the failure's code frame comes first
 * in one of the ends.
 *
 * @param recording the replay's recording; absent if the run wasn't inspected
 */
export function collectStepCode(
  recording: Recording | undefined,
  steps: readonly NarrativeStep[],
  site: Site | undefined,
): CodeEnd[][] {
  const opening = findOpeningStep(steps);
  return steps.map((step, i) => {
    const stepSite = i === opening ? site : undefined;
    try {
      return recording === undefined ? frameAlone(stepSite) : codeOfStep(recording, step, stepSite);
    } catch (error) {
      if (shouldThrowHiddenErrors()) throw error;
      // The submission's code and messages can take any form. The page must still be written.
      return frameAlone(stepSite);
    }
  });
}

function frameAlone(site: Site | undefined): CodeEnd[] {
  return site ? [{ n: site.n, title: "", when: "", sections: [frameSection(site, [])], isMain: true }] : [];
}

function codeOfStep(recording: Recording, step: NarrativeStep, site: Site | undefined): CodeEnd[] {
  const { lines, events } = recording;
  const messageEnds = findEnds(recording, step);
  const siteTurn = site && lines.turnAt(site.n);
  // The failure's line must be shown even if its node is at neither end of the message.
  if (siteTurn !== undefined && !messageEnds.some(({ turn }) => turn.server === siteTurn.server))
    messageEnds.push({ turn: siteTurn, event: events[site!.n] });
  const codeEnds = [...Map.groupBy(messageEnds, ({ turn }) => turn.server)]
    .map(([node, nodeEnds]) => codeOnNode(recording, nodeEnds, node === siteTurn?.server ? site : undefined))
    .filter(({ sections }) => sections.length > 0);
  // No code ran in the step itself, so the ends show the last code that ran before it.
  for (const end of lines.turnAt(step.n) === undefined ? codeEnds : []) {
    end.when = `earlier, ${end.when}`;
    const node = serverOf(events[end.n]);
    const lost = events.slice(end.n, step.n).find(({ n }) => lines.turnAt(n)?.isLost && serverOf(events[n]) === node);
    if (lost !== undefined && !end.sections.at(-1)!.isGap)
      end.sections.push(...gapAt(recording, lines.turnAt(lost.n)!));
  }
  if (site !== undefined && siteTurn === undefined) return [...codeEnds, ...frameAlone(site)];
  const isAtServer = ({ n }: CodeEnd): boolean =>
    lines.turnAt(n)!.n <= step.n && serverOf(events[n]) < recording.servers;
  // The main end is the one with the frame, or else the last server (not a client) that acted by the time of the step.
  const main = codeEnds.find(({ sections }) => sections[0].isFrame) ?? codeEnds.findLast(isAtServer);
  if (main !== undefined) main.isMain = true;
  return codeEnds;
}

/**
 * Returns the code of one node's turns in a step. For a service's request, that is one list of lines that follows the
 * request. Otherwise it is one list for each turn. If `site` is given, its frame comes first, and replaces the sections
 * that it already shows.
 */
function codeOnNode(recording: Recording, ends: readonly MessageEnd[], site: Site | undefined): CodeEnd {
  const last = ends.at(-1)!;
  const times = ends.map(({ turn }) => formatSeconds(turn.atUs));
  const requestLines = collectRequestLines(recording, last.event);
  const lists = requestLines === undefined ? ends.map((end) => collectEndLines(recording, end, site)) : [requestLines];
  const sections = lists.map((lines, i) => groupByFunction(lines, lists.length > 1 ? times[i] : undefined));
  const lost = ends.find(({ turn }) => turn.isLost);
  const linesOfSiteTurn =
    site && lists.find((_, i) => lists.length === ends.length && ends[i].turn === recording.lines.turnAt(site.n));
  const frame = site && frameSection(site, linesOfSiteTurn ?? []);
  if (frame === undefined) markFocus(sections.at(-1)!, last, recording);
  const { numbers = RAFT_NUMBERS } = protocolIn(recording.events);
  const { name } = recording;
  return {
    n: last.event.n,
    title: `${name(last.turn.server)} ${ends.map((end) => describeEnd(end, { name, numbers })).join(", and then ")}`,
    when: [...new Set([times[0], times.at(-1)])].join(" to "),
    sections: [
      ...(frame ? [frame, ...sections.flat().filter((each) => !isInFrame(each, frame))] : sections.flat()),
      ...(lost ? gapAt(recording, lost.turn) : []),
    ],
  };
}

/** A program that has no probes has no recording, and so no gap in one. */
function gapAt({ structure }: Recording, lost: LoggedTurn): CodeSection[] {
  let first = lost;
  while (first.previous?.isLost) first = first.previous;
  return structure.probes.length === 0 ? [] : [{ place: "", when: formatSeconds(first.atUs), lines: [], isGap: true }];
}

/** @param ran the lines of the site's turn */
function frameSection(site: Site, ran: readonly EndLine[]): CodeSection {
  const inFile = ran.filter(({ file }) => file === site.file);
  const { place, when, lines } = buildFrame(site, new Map(inFile.map((each) => [each.line, frameLineOf(each)])));
  if (site.listing !== undefined) for (const line of lines) line.look ??= "ran";
  const focus = lines.findIndex(({ label }) => label === String(site.line));
  return { place, when, lines, isFrame: true, focus: Math.max(0, focus) };
}

function isInFrame({ lines }: CodeSection, frame: CodeSection): boolean {
  return lines.every(({ label, text }) => frame.lines.some((each) => each.label.endsWith(label) && each.text === text));
}

function frameLineOf({ line, text, values, note }: EndLine): FrameLine {
  return { label: String(line), text, values, note, look: "ran" };
}

function groupByFunction(lines: readonly EndLine[], time: string | undefined): CodeSection[] {
  const functions = Map.groupBy(withoutClutter(lines), ({ file, within }) => `${file}:${within.line}`);
  return [...functions.values()].map((functionLines) => {
    const [{ file, line, within }] = functionLines;
    return {
      place: `${file}:${line}`,
      name: within.name,
      when: time && `at ${time}`,
      lines: functionLines.map(frameLineOf),
    };
  });
}

/** Says what a node does at its end of a message: `gets S0's request, and replies`. */
function describeEnd({ event, turn: { trigger = event } }: MessageEnd, words: Vocabulary): string {
  if (event.kind === "answer" && trigger.kind === "deliver" && trigger.call === event.call)
    return `${clauseOf(trigger, words)}, and replies`;
  return clauseOf(["send", "answer", "apply", "applySnapshot"].includes(event.kind) ? event : trigger, words);
}
