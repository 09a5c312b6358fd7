/**
 * Formats a whole run as a plain-text log (`export --to log`), with one line for each event and one column for each
 * server and clerk. Events can be filtered and colored by topic.
 */
import { ALL } from "../engine/trace/turns";
import { EventDescriber } from "../engine/trace/event-describer";
import { methodName, nameOf, formatSeconds, type NodeId, type TraceEvent } from "../engine/trace/event";
import { protocolIn } from "../protocols/protocols";
import {
  alignRight,
  cutShown,
  joinShown,
  line,
  splitShown,
  padded,
  paragraph,
  shown,
  shownLine,
  trimEnd,
  type Shown,
} from "../base/text/shown";
import { nodesIn } from "./nodes";
import { wrapLine } from "./terminal/wrap";
import { TOPIC_NAMES, topicOf, type Topic } from "./topics";

/** The width of a server's column when the terminal's width is unknown. Longer text wraps. */
const COLUMN_WIDTH = 36;
/** The minimum column width. Below it, the log uses no columns and each line starts with its server's name. */
const COLUMN_MIN = 22;
/** The width of a server's name in a log without columns. */
const NAME_WIDTH = 5;
const LINES_MAX = 4;
const TIME_WIDTH = 12;

export interface LogLayout {
  /** The terminal's width, which all columns share. If absent, each column has a fixed width. */
  width?: number | undefined;
  topics?: ReadonlySet<Topic>;
  /** Colors text by topic. The log must also be readable without color. */
  paint?: (topic: Topic, text: Shown) => Shown;
}

const CONTINUATION_INDENT = 2;

/** Wraps text to `width` columns. If it needs too many lines, the last one ends in an ellipsis. */
function wrap(text: Shown, width: number): Shown[] {
  const [first, ...others] = splitShown(text);
  const continuations = others.map((each) => line`${blanks(CONTINUATION_INDENT)}${each}`);
  const lines = [first, ...continuations].flatMap((each) => wrapLine(each, width, CONTINUATION_INDENT) as Shown[]);
  const visibleLines =
    lines.length <= LINES_MAX
      ? lines
      : [...lines.slice(0, LINES_MAX - 1), cutShown(line`${lines[LINES_MAX - 1]}…`, width)];
  // Escape every piece again, because a wrapped piece may start with text that CI reads as a command.
  return visibleLines.map((each) => trimEnd(shownLine(each)));
}

function formatTime(us: number): Shown {
  return padded(alignRight(formatSeconds(us), TIME_WIDTH - 2), TIME_WIDTH);
}

/** Returns the width of a column, or undefined if columns don't fit. */
function columnWidthOf(nodes: number, width: number | undefined): number | undefined {
  if (width === undefined) return COLUMN_WIDTH;
  const column = Math.floor((width - TIME_WIDTH) / nodes);
  return column < COLUMN_MIN ? undefined : column;
}

/**
 * Returns a function that gives each event's topic. Call it on the events in order: a reply has the topic of its
 * request.
 */
function createTopicClassifier(
  events: readonly TraceEvent[],
  servers: number,
): (event: TraceEvent) => Topic | undefined {
  const { topics } = protocolIn(events);
  const topicsByCall = new Map<number, Topic | undefined>();
  return (event) => {
    if (event.kind === "send")
      topicsByCall.set(event.call, event.server < servers ? topics[methodName(event.method)] : "client");
    return topicOf(event, "call" in event ? topicsByCall.get(event.call) : undefined);
  };
}

/**
 * Formats a whole run as text, with a column for the virtual time and one for each server and clerk. Events that affect
 * the whole cluster appear between dashes. The `verdict` lines come first.
 */
export function renderLog(events: readonly TraceEvent[], verdict: readonly string[], layout: LogLayout = {}): Shown {
  const servers = events[0]?.kind === "run" ? events[0].servers : 1;
  const { topics = new Set(TOPIC_NAMES), paint = (_, text) => text } = layout;
  const describer = new EventDescriber(events, servers);
  const topicOfNext = createTopicClassifier(events, servers);
  const names = nodesIn(events, servers).map((id) => nameOf(id, servers));
  const column = columnWidthOf(names.length, layout.width);
  const lines = [...verdict.map(shown), line``];
  if (column !== undefined) {
    const heads = names.map((name) => padded(name, column));
    lines.push(line`${blanks(TIME_WIDTH)}${joinShown(heads, "")}`);
  }
  for (const event of events) {
    const topic = topicOfNext(event);
    if (topic !== undefined && !topics.has(topic)) continue;
    const painted = (text: Shown) => (topic === undefined ? text : paint(topic, text));
    // A lost or held message appears in its sender's column.
    const node = "server" in event ? event.server : "from" in event ? event.from : ALL;
    const description = shown(describer.line(event));
    const placed =
      column === undefined
        ? placeInList(node, names, description, layout.width!)
        : placeInColumn(node, description, column);
    placed.forEach(({ indent, text }, i) => {
      const when = i === 0 ? formatTime(event.atUs) : blanks(TIME_WIDTH);
      lines.push(text.length === 0 ? when : line`${when}${blanks(indent)}${painted(text)}`);
    });
  }
  return paragraph([...lines.map(trimEnd), line``]);
}

function blanks(count: number): Shown {
  return padded(line``, count);
}

type Placed = { indent: number; text: Shown }[];

/** Lays out an event after its server's name, for a log without columns. */
function placeInList(node: NodeId, names: readonly Shown[], text: Shown, width: number): Placed {
  if (node === ALL) return placeInColumn(node, text, width);
  const pieces = wrap(text, width - TIME_WIDTH - NAME_WIDTH);
  return pieces.map((each, i) => ({
    indent: 0,
    text: line`${padded(i === 0 ? names[node] : line``, NAME_WIDTH)}${each}`,
  }));
}

function placeInColumn(node: NodeId, text: Shown, column: number): Placed {
  if (node === ALL) return [{ indent: 0, text: line`---- ${joinShown(splitShown(text), " ")} ----` }];
  return wrap(text, column - 2).map((each) => ({ indent: node * column, text: each }));
}
