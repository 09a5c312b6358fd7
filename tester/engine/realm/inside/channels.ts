/**
 * Watches the ApplyChannel on which the replica delivers entries to a service. A program may use other channels as it
 * likes, for example to pass each entry on to a waiting handler.
 */
import { onApply } from "./apply";
import { defineProperty, keys, put, realm } from "./builtins";
import { currentTimeUs } from "./clock";
import { dataOf } from "./inspection/replica";
import { node } from "./node";

const ON_CHANNEL = Symbol.for("raftlab.onChannel");
const ON_APPLY = Symbol.for("raftlab.onApply");

/** Installs the hooks that each ApplyChannel calls. They are read-only, so the submission can't remove them. */
export function watchChannels(): void {
  const install = (key: symbol, value: unknown): void => {
    defineProperty(realm, key, { __proto__: null, value } as PropertyDescriptor);
  };
  install(ON_CHANNEL, onChannel);
  install(ON_APPLY, onSend);
}

export function slowDown(leftUs: number): void {
  node.slowUntilUs = currentTimeUs() + leftUs;
}

function onChannel(channel: object): void {
  if (node.reportsChannels && node.replica === undefined) put(node.bootChannels, node.bootChannels.length, channel);
}

/**
 * Picks the oldest channel among the replica's fields, since the one that it was given existed before any of its own.
 */
export function findChannelOf(replica: object): void {
  const names = keys(replica);
  for (let i = node.bootChannels.length - 1; i >= 0; i--)
    for (let j = 0; j < names.length; j++)
      if (dataOf(replica, names[j]!)?.value === node.bootChannels[i]) node.applyChannel = node.bootChannels[i];
}

/** Returns how long the channel's reader must wait, in ms. */
function onSend(msg: unknown, channel: object): number {
  if (!node.reportsChannels) return 0;
  // A replica may hide its channel, as in a closure. An entry still gets there before the service can pass it on.
  node.applyChannel ??= channel;
  if (channel !== node.applyChannel) return 0;
  onApply(msg);
  return (node.slowUntilUs - currentTimeUs()) / 1000;
}
