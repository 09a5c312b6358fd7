/** The settings that the services of Labs 1A and 1B share: one server and its clerk. */
import { OPERATIONS } from "./operations";
import { STORE } from "./store";

export const SINGLE_STORE = {
  server: STORE,
  clerk: { file: "versioned/clerk.ts", className: "StoreClerk" },
  operations: OPERATIONS,
  neverTwice: ["Store.put"],
};
