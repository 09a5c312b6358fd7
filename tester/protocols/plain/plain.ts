/** A protocol about which the kit knows nothing but its interface. Only the general laws apply to it. */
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
