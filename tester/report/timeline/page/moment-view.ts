/**
 * Renders the timeline page's card that shows the cluster at the selected step of the narrative: who can reach whom,
 * and a row for each server's state and log. A `Moment` is the state of all nodes at one event, and `place` is that
 * event's index.
 */
import { brief } from "../../../engine/trace/brief";
import { formatSeconds, type NodeId } from "../../../engine/trace/event";
import { parseVoterChange } from "../../../engine/trace/voters";
import { hueOf } from "../../cluster-view/colours";
import { findConnectedSides } from "../../cluster-view/cuts";
import type { LogRow } from "../../cluster-view/log-row";
import type { Moment } from "../../cluster-view/moment";
import { describeTrouble, type ServerAppearance } from "../../cluster-view/server-appearance";
import { escape } from "../../html-text";
import type { NarrativeStep } from "../../narrative/step";
import { isCutAt, isStateStale, READ_EARLIER } from "../cut-turn";
import type { PageRun } from "./run";

export interface StepSelection {
  title: string;
  place: number;
  step: NarrativeStep | undefined;
}

const COLUMNS_MAX = 6;
/** With more columns than this, only one of them shows its commands. */
const WIDE_COLUMNS_MAX = 3;
const COMMAND_MAX = 14;
const SNAPSHOT = '<span class="entry on term0" title="in a snapshot">▤</span>';
const RING = { radius: 72, node: 18 };

/**
 * Draws the nodes in a circle, with a line for each link that works. Nodes that can reach each other are placed side by
 * side, and the `blamed` ones get a halo.
 */
function renderRing(
  { animation }: PageRun,
  { servers, isOpen }: Moment,
  nodes: readonly NodeId[],
  blamed: readonly NodeId[],
): string {
  const order = findConnectedSides(nodes, (a, b) => isOpen(a, b) || isOpen(b, a)).flat();
  const positionOf = (node: NodeId): number[] => {
    const angle = (2 * Math.PI * order.indexOf(node)) / order.length;
    return [Math.sin(angle), -Math.cos(angle)].map((share) => Math.round(RING.radius * share));
  };
  const links = order.flatMap((from) =>
    order.map((to) => {
      const isBoth = isOpen(to, from);
      // Skip cut links, the second direction of a link that works both ways, and links between two clients.
      if (!isOpen(from, to) || (isBoth && from >= to) || Math.min(from, to) >= servers.length) return "";
      const [x1, y1] = positionOf(from);
      const [x2, y2] = positionOf(to);
      return `<line class="${isBoth ? "lane" : "arrow one-way"}" x1="${x1}" y1="${y1}" x2="${x2}" y2="${y2}"/>`;
    }),
  );
  const discs = order.map((node) => {
    const server = servers.at(node);
    const leads = server?.isUp && server.role === "leader";
    const className = leads ? `leader term${hueOf(server.term)}` : server?.isUp === false ? "plain gone" : "plain";
    const size = server === undefined ? RING.node - 4 : RING.node;
    const halo = blamed.includes(node) ? `<circle class="halo" r="${RING.node + 4}"/>` : "";
    const box = `<rect x="${-size}" y="${-size}" width="${2 * size}" height="${2 * size}" rx="${server ? size : 5}"/>`;
    return `<g class="${className}" transform="translate(${positionOf(node).join()})">${halo}${box}<text>${leads ? "★" : ""}${animation.name(node)}</text></g>`;
  });
  return `<svg viewBox="-96 -96 192 192" role="img" aria-label="The links that work">${[...links, ...discs].join("")}</svg>`;
}

/**
 * Returns the log indices to show, and the `focus`, the one whose commands are shown. The focus is the first log index
 * named by the run's last event, the selected event or a step (latest first). Failing that, it is the end of the blamed
 * server's log, or of the longest log.
 */
function chooseColumns(
  { events, data }: PageRun,
  servers: readonly ServerAppearance[],
  { place, step }: StepSelection,
): { indices: number[]; focus: number } {
  const last = Math.max(0, ...servers.map(({ log }) => log.last));
  const blamed = servers.find(({ id }) => step?.nodes.includes(id));
  const eventIndex = [events.at(-1)!, events[place], ...data.steps.map(({ n }) => events[n - data.omitted]).reverse()]
    .map((event) => (event !== undefined && "index" in event ? event.index : 0))
    .find((index) => index > 0 && index <= last);
  const focus = eventIndex ?? (blamed?.log.last || last);
  const end = Math.min(last, Math.max(COLUMNS_MAX, focus + 2));
  return { indices: Array.from({ length: Math.min(end, COLUMNS_MAX) }, (_, i) => end - i).reverse(), focus };
}

/** Returns the short strings in a command's JSON, such as `put x v1`. The long ones are mostly ids. */
function summarizeCommand(command: string): string {
  const strings = [...command.slice(0, 300).matchAll(/"((?:[^"\\]|\\.)*)"(:?)/g)];
  const words = strings.flatMap(([, text, colon]) => (colon === "" && text.length <= COMMAND_MAX ? text : []));
  return brief(/^[[{]/.test(command) ? words.join(" ") : command.replaceAll('"', ""), COMMAND_MAX);
}

/**
 * Renders one log entry as its term. A change of voters always shows its members, and any other command is shown only
 * if `isFocus`.
 */
function renderCell({ servers }: PageRun, log: LogRow, index: number, isFocus: boolean): string {
  if (index <= log.snapshot) return SNAPSHOT;
  if (index > log.last) return "";
  const { term, command = "" } = log.knownAt(index) ?? {};
  const voters = /^\{.*\}$/.test(command) ? parseVoterChange(command) : undefined;
  const change = voters?.filter((id) => id < servers).join(",");
  const text = change === undefined ? (isFocus ? summarizeCommand(command) : "") : `{${change}}`;
  const className = `entry term${hueOf(term)}${index <= log.committed ? " on" : ""}`;
  return `<span class="${className}" title="${escape(brief(command, 200))}">${escape(String(term ?? "?"))}${text && `<code>${escape(text)}</code>`}</span>`;
}

function timerText(
  { animation, data }: PageRun,
  { id, isUp }: ServerAppearance,
  { atUs }: Moment,
  place: number,
): string {
  if (isCutAt(data, id, animation.turnEnd(place))) return "?";
  const due = animation.timers
    .at(animation.turnEnd(place))
    .flatMap(({ server, dueUs }) => (server === id ? dueUs : []));
  if (due.length === 0) return isUp ? "<b>none</b>" : "";
  return `in ${Math.max(0, Math.round((Math.min(...due) - atUs) / 1_000))} ms`;
}

function renderState(
  { animation, data }: PageRun,
  { id, isUp, isPaused, reach, role, title, term, note }: ServerAppearance,
  { groups }: Moment,
  place: number,
): string {
  // If the servers run a service, the replica's notes (such as votes) are irrelevant, so show only a pause or a lost
  // connection.
  const remark = data.replicaClass === undefined ? note : describeTrouble(isPaused, reach);
  const group = groups.find(({ servers }) => servers.includes(id))?.name;
  const text = `${isUp && role === "leader" ? "★ " : ""}${title}${term === undefined ? "" : `, ${animation.numbers.term} ${term}`}`;
  return `${escape(group ? `${group} ${text}` : text)} <small>${escape([remark, isStateStale(data, id, place) && READ_EARLIER].filter(Boolean).join(", "))}</small>`;
}

export function renderMoment(run: PageRun, moment: Moment, selection: StepSelection): string {
  const { title, place, step } = selection;
  const { lanes } = run.data;
  const { animation } = run;
  const servers = moment.servers.filter(({ id }) => lanes.includes(id));
  const blamed = step?.nodes ?? [];
  const { indices, focus } = chooseColumns(run, servers, selection);
  const hasLogs = indices.length > 0;
  const heads = hasLogs ? indices.map((index) => `<th>${index}</th>`).join("") : "<th>Next timer</th>";
  const rows = servers.map((server) => {
    const { id, log } = server;
    const entries = indices.map((index) =>
      renderCell(run, log, index, index === focus || indices.length <= WIDE_COLUMNS_MAX),
    );
    const cells = (hasLogs ? entries : [timerText(run, server, moment, place)]).map((cell) => `<td>${cell}</td>`);
    const endsBeforeColumnsCell = `<td colspan="${indices.length}"><small>${log.isApplied ? "applied up to" : "ends at"} ${log.last}</small></td>`;
    const all = `<td>${renderState(run, server, moment, animation.turnEnd(place))}</td>${log.last > 0 && log.last < indices[0] ? endsBeforeColumnsCell : cells.join("")}`;
    return `<tr${blamed.includes(id) ? ' class="blamed"' : ""}><th>${animation.name(id)}</th>${all}</tr>`;
  });
  const committed = animation.picture.logWords?.committed ?? "committed";
  const key = `<span class="entry on term0">1</span> ${committed}, of ${animation.numbers.term} 1 <span class="entry term0">1</span> not yet${rows.some((row) => row.includes(SNAPSHOT)) ? `${SNAPSHOT} snapshot` : ""}`;
  const source = servers.some(({ log }) => log.isInferred) ? "inferred log" : "log";
  const content = `State and ${servers.every(({ log }) => log.isApplied) ? "applied entries" : source}`;
  return `<div class="head"><b>${title}</b><small>${formatSeconds(moment.atUs)}</small><small class="end">${hasLogs ? key : "The logs are empty"}</small></div>
<div class="picture ${step?.kind ?? "event"}">${renderRing(run, moment, lanes, blamed)}
<table${hasLogs ? ' class="logs"' : ""}><thead><tr><th colspan="2">${hasLogs ? content : "State"}</th>${heads}</tr></thead><tbody>${rows.join("")}</tbody></table></div>`;
}
