/**
 * Watches the ApplyChannel on which a service's replica delivers entries, and reports those entries to the tester. The
 * service's own code creates both the channel and the replica, and may use other channels too, for example to pass each
 * entry on to a waiting handler. So this file has to work out which channel is the replica's: it is the one passed as
 * the fourth argument (`applyCh`) of the replica's constructor.
 */
import { onApply } from "./apply";
import { defineProperty, getPrototypeOf, put, realm, weakAdd, weakHas } from "./builtins";
import { currentTimeUs } from "./clock";
import { node } from "./node";

const ON_CHANNEL = Symbol.for("raftlab.onChannel");
const ON_NEW = Symbol.for("raftlab.onNew");
const ON_APPLY = Symbol.for("raftlab.onApply");

/** Installs the hooks that channels and constructors call. They are read-only, so the submission can't remove them. */
export function watchChannels(): void {
  const define = (key: symbol, value: unknown): void => {
    defineProperty(realm, key, { __proto__: null, value } as PropertyDescriptor);
  };
  define(ON_CHANNEL, onChannel);
  define(ON_NEW, onNew);
  define(ON_APPLY, onSend);
}

/** Makes the service slow: it gets no entries from the channel for the next `leftUs`. */
export function slowDown(leftUs: number): void {
  node.slowUntilUs = currentTimeUs() + leftUs;
}

/** Called for each new ApplyChannel. */
function onChannel(channel: object): void {
  weakAdd(node.channels, channel);
}

/** While the server boots, any object that a constructor gets as its fourth argument may be the replica's `applyCh`. */
function onNew(target: { prototype: unknown }, fourthArgument: unknown): void {
  if (
    !node.reportsChannels ||
    node.replica !== undefined ||
    typeof fourthArgument !== "object" ||
    fourthArgument === null
  )
    return;
  put(node.constructed, node.constructed.length, { prototype: target.prototype, given: fourthArgument });
  if (weakHas(node.channels, fourthArgument)) node.applyChannel = fourthArgument;
}

/** Chooses the channel to watch, once the replica exists: the one that its own constructor received. */
export function findChannelOf(replica: object): void {
  for (let i = 0; i < node.constructed.length; i++) {
    const { prototype, given } = node.constructed[i]!;
    if (prototype === getPrototypeOf(replica) && weakHas(node.channels, given)) node.applyChannel = given;
  }
}

/**
 * Called for each message that is sent on any ApplyChannel. Reports the message if the channel is the replica's.
 * Returns how long the channel's reader must wait for it, in ms, which is positive only while the service is slowed
 * down.
 */
function onSend(msg: unknown, channel: object): number {
  if (!node.reportsChannels || (node.replica === undefined && node.constructed.length === 0)) return 0;
  // The replica may have been given a wrapper instead of a channel, so that no channel is known yet. Then take the
  // first one that is used: an entry reaches the replica's channel before the service can pass it on to another.
  node.applyChannel ??= channel;
  if (channel !== node.applyChannel) return 0;
  onApply(msg);
  return (node.slowUntilUs - currentTimeUs()) / 1000;
}
