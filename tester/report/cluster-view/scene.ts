/** Puts one frame together: the rings, the clerks, the messages and the logs. */
import type { NodeId } from "../../engine/trace/event";
import type { Film } from "./film";
import { CLERK, layoutOf } from "./layout";
import { logsHeight, logSprites } from "./logs";
import type { Moment } from "./moment";
import type { Player, Step } from "./player";
import {
  clerkSprite,
  COUNTDOWN_PX,
  countdownSprite,
  haloSprite,
  linkSprites,
  seatedClerks,
  serverSprite,
} from "./ring";
import { clipped, text, type Emphasis, type Point, type Sprite } from "./sprite";
import { Traffic, type Spot } from "./traffic";

/** From this width on, the logs are beside the ring. */
const BESIDE_MIN_PX = 620;
const RING_PX = { least: 350, most: 440 };

export interface Scene {
  width: number;
  height: number;
  /** From back to front. Every scene has the same number of layers. */
  layers: Sprite[][];
}

export function sceneOf(film: Film, moment: Moment, width: number, emphasis?: Emphasis): Scene {
  const { servers, groups } = moment;
  const isBeside = film.hasEntries && width >= BESIDE_MIN_PX && groups.length === 1 && !groups[0].isPlain;
  const ringPx = isBeside ? Math.max(RING_PX.least, Math.min(RING_PX.most, width / 2)) : width;
  const layout = layoutOf(groups, moment.clerks.length, width, ringPx);
  const { seats, desks, deskPx, captions } = layout;
  const clerks = seatedClerks(moment, layout, emphasis);
  const spots = new Map<NodeId, Spot>();
  for (const [id, { x, y, r }] of seats) spots.set(id, { x, y, clearPx: r + COUNTDOWN_PX + 11 });
  clerks.forEach(({ id }, i) => {
    // Messages leave a clerk near the middle, where the way between the servers is free.
    const reachPx = deskPx / 2 - 14;
    const x = Math.max(desks[i].x - reachPx, Math.min(desks[i].x + reachPx, ringPx / 2));
    spots.set(id, { x, y: desks[i].y - CLERK.heightPx / 2, clearPx: 3 });
  });
  const traffic = new Traffic(film, spots).draw(moment.messages, emphasis);
  const seated = servers.filter(({ id }) => seats.has(id));
  const nodes = [
    ...seated.map((server) => serverSprite(film, server, seats.get(server.id)!)),
    ...clerks.map((clerk, i) => clerkSprite(film, clerk, { ...desks[i], width: deskPx }, emphasis)),
  ];
  const below = groups.map(({ caption }, i) =>
    words(`group ${i}`, captions[i], clipped(caption, 12, captions[i].width)),
  );
  const unseen = moment.clerks.length - clerks.length;
  if (unseen > 0) below.push(words("more", { x: width / 2, y: layout.height - 10 }, `and ${unseen} more`));
  let top = layout.height;
  for (const group of groups.filter(({ isPlain }) => film.hasEntries && !isPlain)) {
    const own = group.servers.map((id) => servers[id]);
    const area = isBeside ? { left: ringPx, top: 40, width: width - ringPx } : { left: 0, top, width };
    below.push(...logSprites(film, own, { ...area, name: group.name }, emphasis));
    top = Math.max(top, area.top + logsHeight(own.length));
  }
  const countdowns = seated.flatMap((server) => countdownSprite(film, server, seats.get(server.id)!));
  const links = linkSprites(film, moment, layout);
  const halos = seated.flatMap(({ id }) => haloSprite(id, seats.get(id)!, emphasis));
  const layers = [halos, links, below, traffic.routes, countdowns, nodes, traffic.messages, traffic.labels];
  return { width, height: top + 2, layers };
}

function words(key: string, { x, y }: Point, content: string): Sprite {
  return { key, x, y, className: "group", shapes: [text("", 0, 0, content)] };
}

/** What a player that rests points at: its step, or else the turn at its cursor. */
export function emphasisOf(player: Player): Emphasis | undefined {
  if (!player.isStill) return undefined;
  const { film, shownStep: step, cursor } = player;
  const place = step?.place ?? film.turnStart(cursor.place);
  const event = film.events[place];
  const own = "server" in event ? [event.server] : [];
  const isBad = step !== undefined && step.kind !== "event";
  const isSent = film.flightAt(place) !== undefined;
  return {
    isBad,
    nodes: [...own, ...(step?.nodes ?? [])],
    messageAt: messageMeant(film, place, step?.kind),
    // A message that only set the mistake off isn't wrong itself.
    isMessageBad: isBad && (isSent || event.kind === "ok"),
    index: "index" in event && event.index > 0 ? event.index : undefined,
  };
}

/** The place of the message that an event sends, or else of the one that set its turn off. */
function messageMeant(film: Film, place: number, kind: Step["kind"] = "event"): number | undefined {
  if (film.flightAt(place) === undefined) return kind === "violation" ? undefined : film.turnStart(place);
  return kind === "event" ? place : arrivingLike(film, place);
}

/** If a request is lost, an equal one of the same turn says more. */
function arrivingLike(film: Film, place: number): number {
  const { label } = film.wordsOf(film.flightAt(place)!);
  for (let at = place; film.events[at]?.kind === "send"; at++) {
    const flight = film.flightAt(at)!;
    if (flight.message.lost === undefined && film.wordsOf(flight).label === label) return at;
  }
  return place;
}
