/**
 * Plays a Raft run to the detectors, turn by turn. A turn is one server's handling of one event, its trigger, and has
 * effects such as sends and saves. After a pause, one turn handles all the triggers that queued up (`waited`).
 */
import { isTurn, type Turn, type Trigger } from "../../engine/trace/turns";
import { recordTrigger, recordEffect, recordEndOfTurn } from "./bookkeeping";
import type { Detector, Scene } from "./detectors/detector";
import type { World } from "./world";

/** Plays the whole trace, and leaves the world in its final state. Call it only once for a world. */
export function playTurns(world: World, detectors: readonly Detector[] = []): void {
  for (const item of world.items) {
    if (isTurn(item)) playTurn(world, item, detectors);
    else if (item.kind === "crash") world.server(item.server).isUp = false;
  }
  for (const each of detectors) each.close?.(world);
}

function playTurn(world: World, turn: Turn, allDetectors: readonly Detector[]): void {
  const node = world.server(turn.server);
  // The detectors skip a killed server. If it keeps running, that violates one of the tester's laws rather than a rule
  // of Raft.
  node.isKilled ||= turn.trigger.kind === "kill";
  const detectors = node.isKilled ? [] : allDetectors;
  if (turn.trigger.kind === "boot") node.boot(turn.trigger);
  world.voters.see(turn.trigger);
  const before = { term: node.term, isLeader: node.isLeader, disk: node.disk };
  const begin = (trigger: Trigger): Scene => {
    const call = "call" in trigger ? world.calls.get(trigger.call) : undefined;
    const received = trigger.kind === "deliver" ? call?.request : undefined;
    const isQueued = trigger !== turn.trigger;
    const scene = { world, turn: isQueued ? { ...turn, trigger } : turn, node, before, call, received };
    recordTrigger(scene, isQueued);
    for (const each of detectors) each.begin?.(scene);
    return scene;
  };
  const scene = begin(turn.trigger);
  turn.waited.forEach(begin);
  for (const effect of turn.effects) {
    world.voters.see(effect);
    for (const each of detectors) each.effect(effect, scene);
    recordEffect(effect, scene);
  }
  recordEndOfTurn(scene);
  for (const each of detectors) each.end?.(scene);
}
