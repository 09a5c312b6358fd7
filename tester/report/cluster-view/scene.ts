/**
 * Assembles one picture of the cluster view from the rings of servers, the clerks, the messages and the logs.
 *
 * Several pages and an exported file show the same moving cluster, and people step through it in both directions. So a
 * picture is a list of keyed shapes that depends only on the run and a cursor, and Node can compute it too. An
 * animation library would move shapes from their previous state, and would make every failure's page larger.
 */
import type { NodeId } from "../../engine/trace/event";
import type { RunAnimation, AnimatedGroup } from "./run-animation";
import { groupBoxSprites } from "./group-boxes";
import { CLERK_BOX, Layout } from "./layout";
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
import { text, type Emphasis, type Sprite } from "./sprite";
import { Traffic, type NodeSpot } from "./traffic";

export interface SpriteScene {
  width: number;
  height: number;
  /** The layers, from back to front. Every scene has the same number of them. */
  layers: Sprite[][];
}

/** @param featured the nodes to keep in view if there is too little room for all */
export function buildScene(
  animation: RunAnimation,
  moment: Moment,
  width: number,
  emphasis?: Emphasis,
  featured: readonly NodeId[] = [],
): SpriteScene {
  const { servers, groups } = moment;
  const withLogs = groups.filter(({ isPlain }) => animation.hasEntries && !isPlain);
  const logs = new Map(
    withLogs.map((group) => [
      group,
      new GroupLogs(
        animation,
        group.servers.map((id) => servers[id]),
        emphasis,
      ),
    ]),
  );
  const logsPx = (group: AnimatedGroup): number => logs.get(group)?.height ?? 0;
  const layout = new Layout({ groups, clerks: moment.clerks.length, logsPx, featured }, width);
  const { serverPositions, clientPositions, clientWidthPx, more } = layout;
  const clerks = chooseVisibleClerks(moment, layout, [...(emphasis?.nodes ?? []), ...featured]);
  const placedServers = servers.filter(({ id }) => serverPositions.has(id));
  const logsAndClerks = [...layout.logs].flatMap(([group, area]) => logs.get(group)!.sprites(area));
  logsAndClerks.push(
    ...clerks.map((clerk, i) =>
      clerkSprite(animation, clerk, { ...clientPositions[i], width: clientWidthPx }, emphasis),
    ),
  );
  if (more !== undefined) {
    const overflowText = `and ${moment.clerks.length - clerks.length} more`;
    logsAndClerks.push({ key: "more", ...more, className: "more", shapes: [text("note", 0, 0, overflowText)] });
  }
  const boxes = groupBoxSprites(layout.boxes);
  const layers = [
    placedServers.flatMap(({ id }) => haloSprite(id, serverPositions.get(id)!, emphasis)),
    linkSprites(animation, moment, layout),
    logsAndClerks,
    placedServers.flatMap((server) => countdownSprite(animation, server, serverPositions.get(server.id)!)),
    placedServers.map((server) => serverSprite(animation, server, serverPositions.get(server.id)!)),
  ];
  const size = { width, height: layout.height + 2 };
  const traffic = new Traffic(animation, locateEndpoints(layout, clerks), size, [...boxes, ...layers.flat()]);
  traffic.draw(moment.messages, emphasis);
  // Arrows pass behind shards, but in front of servers: an arrow that passed behind a server would seem to start there.
  return { ...size, layers: [...layers, traffic.routes, boxes, traffic.messages, traffic.labels] };
}

/** Returns the points at which each node's messages start and end. */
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
