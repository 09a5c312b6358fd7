/** Words what each node of a stuck Raft run was waiting for at the end. */
import { counted } from "../../../base/text/counted";
import { brief } from "../../../engine/trace/brief";
import type { ServerWait } from "../../diagnosis";
import type { Peer, RaftWait } from "../../raft/waiting";
import { describeAbsence } from "../absences";
import type { Names } from "../wording";

export function wordRaftWait(wait: RaftWait, names: Names): ServerWait {
  return { server: wait.server, sinceUs: wait.sinceUs, ...describeWait(wait, names) };
}

function describeWait(wait: RaftWait, { name }: Names): Pick<ServerWait, "text" | "background"> {
  /** `S1`, or `S1 (paused)` */
  const peer = ({ id, absence }: Peer) =>
    absence === undefined ? name(id) : `${name(id)} (${describeAbsence(absence, wait.server, { name })})`;
  switch (wait.kind) {
    case "down":
    case "paused":
      return { text: `is ${wait.kind}` };
    // leads term 3; applied up to index 7; no reply from S1 (paused) to its last request
    case "leader": {
      const silent = wait.silentPeers.map(peer).sort().join(", ");
      const noReply = silent && `; no reply from ${silent} to its last request`;
      return { text: `leads term ${wait.term}`, background: `applied up to index ${wait.applied}${noReply}` };
    }
    // led term 2; has no leader; now in term 3, applied up to index 7
    case "former-leader":
      return { text: `led term ${wait.ledTerm}`, background: `has no leader; ${describeNow(wait)}` };
    // is a candidate in term 3
    case "candidate":
      return { text: `is a candidate in term ${wait.term}` };
    // ran for election in term 2; has no leader; now in term 3
    case "former-candidate":
      return {
        text: `ran for election in term ${wait.electionTerm}`,
        background: `has no leader; now in term ${wait.term}`,
      };
    // has not heard from a leader; now in term 0, applied up to index 0
    case "leaderless":
      return { text: "has not heard from a leader", background: describeNow(wait) };
    // waits for the next message from its leader S1; now in term 3, applied up to index 7
    case "follower":
      return { text: `waits for the next message from its leader ${peer(wait.leader)}`, background: describeNow(wait) };
    // last heard from leader S1 (cut off); now in term 3, applied up to index 7
    case "abandoned":
      return { text: `last heard from leader ${peer(wait.leader)}`, background: describeNow(wait) };
    // waits for its get of "x"; sent 12 requests, and S1 last replied {"err":"ErrWrongLeader"}
    case "clerk": {
      const { invoke, requests, lastReply } = wait;
      return {
        text: `waits for its ${invoke.op} of ${invoke.args ?? JSON.stringify(invoke.key)}`,
        background: `sent ${counted(requests, "request")}, and ${name(lastReply.server)} last replied ${brief(lastReply.reply)}`,
      };
    }
  }
}

function describeNow({ term, applied }: { term: number; applied: number }): string {
  return `now in term ${term}, applied up to index ${applied}`;
}
