/**
 * How the timeline page draws a protocol that has no picture of its own. It shows only what the lab's interface
 * reveals, and labels messages with their raw JSON.
 */
import { formatKnown, plainLabel, type Picture } from "../picture";
import { BLANK_STATE } from "../server-state";
import { Servers } from "../server-tracker";

export const picture: Picture = {
  protocol: "plain",
  servers: (count) => new Servers(count, BLANK_STATE),
  factsOf: ({ role, term, lastApplied }) => [
    { name: "role", text: formatKnown(role) },
    { name: "term", text: formatKnown(term) },
    { name: "applied", text: formatKnown(lastApplied) },
  ],
  labelOf: plainLabel,
};
