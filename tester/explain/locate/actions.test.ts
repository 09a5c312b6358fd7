import type { Probe } from "../../engine/runtime/program";
import type { Recording } from "../replay/recording";
import { APPENDS, ASKS_FOR_VOTES, type Action } from "./actions";
import { Vocabulary } from "./vocabulary";

test("requests that are built without field names are told apart by their RPC's name", () => {
  const source = ['peer.Call("Raft.RequestVote", &args, &reply)', 'peer.Call("Raft.AppendEntries", &args, &reply)'];
  const probes = source.map((_, line) => ({ kind: "call", text: "peer.Call", line }) as Probe);
  const names = new Vocabulary({ structure: { textAt: ({ line }: Probe) => source[line] } } as Recording);
  const probesOf = (action: Action): Probe[] | undefined =>
    action.map((fits) => probes.filter((probe) => fits(probe, names))).find(({ length }) => length > 0);
  expect([probesOf(ASKS_FOR_VOTES), probesOf(APPENDS)]).toEqual([[probes[0]], [probes[1]]]);
});
