/**
 * Renders the timeline page's card that shows a replicated service at the selected step of the narrative: one server's
 * own fields, such as its store and its table of duplicates.
 */
import { formatSeconds, type NodeId } from "../../../engine/trace/event";
import type { Moment } from "../../cluster-view/moment";
import { describeTrouble, type ServerAppearance } from "../../cluster-view/server-appearance";
import { escape } from "../../html-text";
import type { StepSelection } from "./moment-view";
import type { PageRun } from "./run";

/** Matches a map, a list or an object. These come before the numbers and flags. */
const COLLECTION = /[[{(]/;

function renderButton({ animation }: PageRun, server: ServerAppearance, place: number, isChosen: boolean): string {
  const { id, isUp, isPaused, reach, role } = server;
  const { last } = animation.applied.at(id, place);
  const facts = isUp ? [last > 0 && `applied ${last}`, describeTrouble(isPaused, reach)] : ["down"];
  const name = `${isUp && role === "leader" ? "★" : ""}${animation.name(id)}`;
  const note = escape(facts.filter(Boolean).join(", "));
  return `<button value="${id}" aria-pressed="${isChosen}"><b>${name}</b> <small>${note}</small></button>`;
}

function renderFields({ fields, animation }: PageRun, server: NodeId, place: number): string {
  const [before, after] = [animation.turnStart(place) - 1, place].map((each) => fields.serviceFieldsAt(server, each));
  const items = [...after]
    .sort(([, a], [, b]) => Number(COLLECTION.test(b)) - Number(COLLECTION.test(a)))
    .map(([name, text]) => {
      const look = text === before.get(name) ? "" : ' class="changed"';
      return `<div${look}><dt>${escape(name)}</dt> <dd>${escape(text)}</dd></div>`;
    });
  return items.length === 0 ? "<small>This server shows no fields now.</small>" : `<dl>${items.join("")}</dl>`;
}

/** Returns undefined if no server shows fields of a service. */
export function renderService(
  run: PageRun,
  moment: Moment,
  selection: StepSelection,
  chosen: NodeId,
): string | undefined {
  const place = run.animation.turnEnd(selection.place);
  if (run.nodes.every((node) => run.fields.serviceFieldsAt(node, place).size === 0)) return undefined;
  const servers = moment.servers.filter(({ id }) => id === chosen || run.data.lanes.includes(id));
  const buttons = servers.map((server) => renderButton(run, server, place, server.id === chosen));
  const name = `The service on ${run.animation.name(chosen)}`;
  return `<div class="head"><b>${selection.title}</b><small>${formatSeconds(moment.atUs)}</small><small class="end">${name}; changes are bold</small></div>
<div id="replicas" role="group" aria-label="The servers">${buttons.join("")}</div>
<div id="service" tabindex="0" role="group" aria-label="${name}">${renderFields(run, chosen, place)}</div>`;
}
