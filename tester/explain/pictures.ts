/**
 * The picture of each protocol, which says how the timeline page draws its servers and messages. This list is separate
 * from protocols.ts because every timeline page bundles it, and the laws and the diagnosis would make that bundle
 * several times larger.
 */
import { baseProtocolOf } from "../protocols/base-protocol";
import type { Picture } from "./picture";
import { picture as plain } from "./plain/picture";
import { picture as px } from "./px/picture";
import { picture as raft } from "./raft/picture";
import { picture as vr } from "./vr/picture";

const pictures: readonly Picture[] = [raft, vr, px, plain];

export function pictureOf(protocol: string): Picture {
  return pictures.find((each) => each.protocol === baseProtocolOf(protocol)) ?? plain;
}
