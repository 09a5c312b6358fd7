/**
 * Assembles one picture of the cluster view from the rings of servers, the clerks, the messages and the logs.
 *
 * Several pages and an exported file show the same moving cluster, and people step through it in both directions. So a
 * picture is a list of keyed shapes that depends only on the run and a cursor, and Node can compute it too. An
 * animation library would move shapes from their previous state, and would make every failure's page larger.
 */
import type { NodeId } from "../../engine/trace/event";
import type { RunAnimation, AnimatedGroup } from "./run-animation";
import { CLERK_BOX, Layout, type GroupBox } from "./layout";
import { GroupLogs } from "./logs";
import type { Moment } from "./moment";
import {
  clerkSprite,
  COUNTDOWN_PX,
  countdownSprite,
  haloSprite,
  linkSprites,
  chooseVisibleClerks,
  serverSprite,
} from "./ring";
import { text, type Emphasis, type Sprite, box, clipText, estimateTextWidth, type Shape } from "./sprite";
import { Traffic, type NodeSpot } from "./traffic";
import { groupIntoRanges } from "../../engine/trace/ranges";

export interface SpriteScene {
  width: number;
  height: number;
  /** The layers, from back to front. Every scene has the same number of them. */
  layers: Sprite[][];
}

/**
 * Draws a moment, the state of the cluster at one point of the animation, as sprites (keyed groups of SVG shapes).
 *
 * @param emphasis what to highlight
 * @param featured the nodes to keep in view if there is too little room for all
 */
export function buildScene(
  animation: RunAnimation,
  moment: Moment,
  width: number,
  emphasis?: Emphasis,
  featured: readonly NodeId[] = [],
): SpriteScene {
  const logs = buildLogs(animation, moment, emphasis);
  const logsPx = (group: AnimatedGroup): number => logs.get(group)?.height ?? 0;
  const layout = new Layout({ groups: moment.groups, clerks: moment.clerks.length, logsPx, featured }, width);
  const size = { width, height: layout.height + 2 };
  const clerks = chooseVisibleClerks(moment, layout, [...(emphasis?.nodes ?? []), ...featured]);
  const servers = moment.servers.flatMap((server) => {
    const position = layout.serverPositions.get(server.id);
    return position ? { server, position } : [];
  });

  const halos = servers.flatMap(({ server, position }) => haloSprite(server.id, position, emphasis));
  const links = linkSprites(animation, moment, layout);
  const logRows = [...layout.logs].flatMap(([group, area]) => logs.get(group)!.sprites(area));
  const clerkBoxes = clerks.map((clerk, i) =>
    clerkSprite(animation, clerk, { ...layout.clientPositions[i], width: layout.clientWidthPx }, emphasis),
  );
  const moreClerks = moreClerksSprite(layout, moment.clerks.length - clerks.length);
  const countdowns = servers.flatMap(({ server, position }) => countdownSprite(animation, server, position));
  const discs = servers.map(({ server, position }) => serverSprite(animation, server, position));
  const groupBoxes = groupBoxSprites(layout.boxes);
  const nodeLayers = [halos, links, [...logRows, ...clerkBoxes, ...moreClerks], countdowns, discs];

  // The messages come last, because their labels avoid everything else.
  const traffic = new Traffic(animation, locateEndpoints(layout, clerks), size, [...groupBoxes, ...nodeLayers.flat()]);
  traffic.draw(moment.messages, emphasis);
  // Arrows pass behind shards, but in front of servers: an arrow that passed behind a server would seem to start there.
  return { ...size, layers: [...nodeLayers, traffic.routes, groupBoxes, traffic.messages, traffic.labels] };
}

/** No logs are shown until the run has an entry. A plain group's servers keep none. */
function buildLogs(
  animation: RunAnimation,
  { servers, groups }: Moment,
  emphasis: Emphasis | undefined,
): Map<AnimatedGroup, GroupLogs> {
  const logs = new Map<AnimatedGroup, GroupLogs>();
  for (const group of groups.filter(({ isPlain }) => animation.hasEntries && !isPlain)) {
    const members = group.servers.map((id) => servers[id]);
    logs.set(group, new GroupLogs(animation, members, emphasis));
  }
  return logs;
}

/** Counts the clerks that have no room for a box. */
function moreClerksSprite({ more }: Layout, count: number): Sprite[] {
  return more ? [{ key: "more", ...more, className: "more", shapes: [text("note", 0, 0, `and ${count} more`)] }] : [];
}

/**
 * Returns the points at which each node's messages start and end. A server's messages aim at its center, and stay clear
 * of its countdown. A clerk's start on the edge of its box, as near to the `hub` (the middle of the servers) as they
 * can.
 */
function locateEndpoints(
  { serverPositions, clientPositions, clientWidthPx, hub }: Layout,
  clerks: readonly { id: NodeId }[],
): Map<NodeId, NodeSpot> {
  const spots = new Map<NodeId, NodeSpot>();
  for (const [id, { x, y, r }] of serverPositions) spots.set(id, { x, y, clearPx: r + COUNTDOWN_PX + 11 });
  clerks.forEach(({ id }, i) => {
    const { x, y } = clientPositions[i];
    const reachPx = clientWidthPx / 2 - 14;
    const edge = y + (Math.sign(hub.y - y) * CLERK_BOX.heightPx) / 2;
    spots.set(id, { x: Math.max(x - reachPx, Math.min(x + reachPx, hub.x)), y: edge, clearPx: 3 });
  });
  return spots;
}

const PADDING_PX = 8;
const ITEM = { topPx: 25, heightPx: 16, widthMinPx: 6, widthMaxPx: 24, sizePx: 11, spareMinPx: 4 };

/** Returns a group's heading. If the group's items are numbered, it calls them shards: `G1 owns shards 0-3, 7`. */
export function describeGroup({ name, owns }: AnimatedGroup): string {
  if (owns === undefined) return name;
  if (owns.length === 0) return `${name} owns nothing`;
  if (!owns.every((each) => /^\d+$/.test(each))) return `${name} owns ${owns.join(", ")}`;
  const ranges = groupIntoRanges(owns.map(Number)).map((range) => range.join("-"));
  return `${name} owns ${owns.length === 1 ? "shard" : "shards"} ${ranges.join(", ")}`;
}

function groupBoxSprites(boxes: readonly GroupBox[]): Sprite[] {
  const owned = boxes.flatMap(({ group }) => group.owns ?? []);
  const items = [...new Set(owned)].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return boxes.map(({ group, x, y, width, height }) => {
    const label = describeGroup(group);
    const innerPx = width - 2 * PADDING_PX;
    const shapes = [
      box("border", 0, 0, width, height, 8),
      text("heading", PADDING_PX, 14, clipText(label, 13, innerPx)),
      ...itemShapes(items, group.owns, innerPx),
    ];
    const covers = [{ x: 0, y: 0, width, height: ITEM.topPx + ITEM.heightPx }];
    return { key: `group ${group.name}`, x, y, className: "group", shapes, label, covers };
  });
}

/** Draws a cell for every item of the run, and fills those that the group owns. A longer label gets a wider cell. */
function itemShapes(items: readonly string[], owns: AnimatedGroup["owns"], width: number): Shape[] {
  const cellPx = Math.min(ITEM.widthMaxPx, width / items.length);
  if (owns === undefined || cellPx < ITEM.widthMinPx) return [];
  const sparePx = cellPx - estimateTextWidth(items.join(""), ITEM.sizePx) / items.length;
  const hasLabels = sparePx >= ITEM.spareMinPx;
  let right = PADDING_PX;
  return items.flatMap((item) => {
    const className = owns.includes(item) ? "item owned" : "item";
    const left = right;
    const itemPx = hasLabels ? estimateTextWidth(item, ITEM.sizePx) + sparePx : cellPx;
    right += itemPx;
    const cell = box(className, left, ITEM.topPx, itemPx - 1, ITEM.heightPx, 2);
    return hasLabels ? [cell, text(className, left + (itemPx - 1) / 2, ITEM.topPx + ITEM.heightPx / 2, item)] : [cell];
  });
}
