/**
 * The picture of each protocol, which says how the timeline page draws its servers and messages. This list is separate
 * from protocols.ts because every timeline page bundles it, and the laws and the diagnosis would make that bundle
 * several times larger.
 */
import { baseProtocolOf } from "../protocols/base-protocol";
import { type Picture, formatKnown, plainLabel } from "./picture";
import { picture as px } from "./px/picture";
import { picture as raft } from "./raft/picture";
import { picture as vr } from "./vr/picture";
import { BLANK_STATE } from "./server-state";
import { Servers } from "./server-tracker";

/**
 * How the timeline page draws a protocol that has no picture of its own. It shows only what the lab's interface
 * reveals, and labels messages with their raw JSON.
 */
const plain: Picture = {
  servers: (count) => new Servers(count, BLANK_STATE),
  factsOf: ({ role, term, lastApplied }) => [
    { name: "role", text: formatKnown(role) },
    { name: "term", text: formatKnown(term) },
    { name: "applied", text: formatKnown(lastApplied) },
  ],
  labelOf: plainLabel,
};

const PICTURES: Readonly<Partial<Record<string, Picture>>> = { raft, vr, px };

export function pictureOf(protocol: string): Picture {
  return PICTURES[baseProtocolOf(protocol)] ?? plain;
}
