/** Any protocol behind the interface. It owes only the laws that every protocol owes. */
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
