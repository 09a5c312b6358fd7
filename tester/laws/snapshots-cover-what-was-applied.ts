import { brief } from "../engine/trace/brief";
import { nameIn } from "../engine/trace/event";
import { INAPPLICABLE, type Law } from "./law";

/**
 * Checks that Raft saves and delivers only snapshots that the service made, each with its original index (Raft §7).
 * This applies only if the tester acts as the service, because then it knows every snapshot.
 */
export const snapshotsCoverWhatWasApplied: Law = {
  name: "snapshots-cover-what-was-applied",
  title: "Raft keeps each snapshot unchanged and with the right index",
  source: "Raft §7",
  kind: "wrong result",
  watches: ["snapshot", "applySnapshot", "save"],
  fold: (run) => {
    const indices = new Map<string, number>();
    if (run.role !== "raft") return INAPPLICABLE;
    return (event) => {
      if (event.kind === "snapshot") indices.set(event.snapshot, event.index);
      const hasSnapshot = event.kind === "applySnapshot" || (event.kind === "save" && event.snapshot !== undefined);
      if (!hasSnapshot) return undefined;
      const { server } = event;
      const index = indices.get(event.snapshot!);
      const isDelivered = event.kind === "applySnapshot";
      if (index !== undefined && (!isDelivered || event.index === index)) return undefined;
      const name = nameIn(run, server);
      return {
        servers: [server],
        what:
          index === undefined
            ? `${name} ${isDelivered ? "delivers" : "saves"} a snapshot that the service never made.`
            : `${name} delivers a snapshot with the wrong index.`,
        expected: index === undefined ? "a string that was passed to snapshot()" : `snapshotIndex ${index}`,
        got:
          isDelivered && index !== undefined ? `snapshotIndex ${event.index}` : brief(JSON.stringify(event.snapshot)),
      };
    };
  },
};
