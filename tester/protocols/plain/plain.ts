/** A generic protocol, of which the kit knows only the interface. Only the general laws apply to it. */
import type { Protocol } from "../protocol";

export const plain: Protocol = {
  name: "plain",
  replica: {
    file: "replica.ts",
    className: "Replica",
    field: "replica",
    fields: [],
    log: "",
    handlers: [],
    others: {},
  },
  topics: {},
  laws: [],
};
