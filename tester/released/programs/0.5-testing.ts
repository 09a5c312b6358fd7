/** Uses of `raftlab/testing` that compile with version 0.5. */
import { bootServer, type BootOptions, type OneServer, type Saved, type SentCall } from "raftlab/testing";

// `BootOptions` inherits most of its fields from a type that has no public name.
const disk: Saved = { state: "{}" };
const around: BootOptions = { servers: 5, me: 1, seed: 2, disk, maxRaftState: -1, peers: ({ to }: SentCall) => to };
export const boot = (): Promise<OneServer> => bootServer({ ...around, lab: "2c", impl: "starter", group: undefined });
