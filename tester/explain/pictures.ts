/**
 * How the runs of each protocol are drawn, one line each. Apart from protocols.ts, as every page of a run carries this:
 * laws and diagnosis would make it several times as long.
 */
import { familyOf } from "../protocols/family";
import type { Picture } from "./picture";
import { picture as plain } from "./plain/picture";
import { picture as px } from "./px/picture";
import { picture as raft } from "./raft/picture";
import { picture as vr } from "./vr/picture";

const pictures: readonly Picture[] = [raft, vr, px, plain];

/** The picture for a protocol of that name; that of any protocol where it has none of its own. */
export function pictureOf(protocol: string): Picture {
  return pictures.find((each) => each.protocol === familyOf(protocol)) ?? plain;
}
