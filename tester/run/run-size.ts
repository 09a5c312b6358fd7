import type { Edits } from "../engine/trace/edits";
import type { Trace } from "../engine/trace/trace";

/** The size of a run, which shrinking tries to reduce. */
export interface RunSize {
  servers: number;
  /** The number of injected faults, and of messages that were randomly lost, duplicated or delayed. */
  faults: number;
  /** The number of `start` calls and clerk operations. */
  commands: number;
  /** The number of requests and replies that arrived. */
  delivered: number;
  lengthUs: number;
}

export function measureRunSize({ events }: Trace, edits: Edits): RunSize {
  const lengthUs = events.at(-1)?.atUs ?? 0;
  const size = { servers: 0, faults: edits.messageFaults, commands: 0, delivered: 0, lengthUs };
  for (const event of events) {
    switch (event.kind) {
      case "run":
        size.servers = event.servers;
        break;
      case "fault":
        if (event.fault > 0) size.faults++;
        break;
      case "crash":
      case "pause":
      case "stall":
        size.faults++;
        break;
      case "start":
      case "invoke":
        size.commands++;
        break;
      case "deliver":
      case "return":
        size.delivered++;
        break;
      default:
        break;
    }
  }
  return size;
}
