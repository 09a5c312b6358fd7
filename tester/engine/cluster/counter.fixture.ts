/** The interface of a small service that has groups, a server without a replica, and a second kind of client. */
import type { ServiceInterface } from "../runtime/entries";

export const COUNTER: ServiceInterface = {
  name: "counter",
  hasGroups: true,
  server: { file: "server.ts", className: "Counter" },
  clerk: { file: "client.ts", className: "Clerk" },
  operations: {
    get: { takes: { key: "string" }, returns: "string", isWrite: false },
    add: { takes: { key: "string", amount: "number" }, returns: "number", isWrite: true },
  },
  otherServers: { directory: { file: "directory.ts", className: "Directory", isPlain: true } },
  otherClients: {
    admin: {
      file: "admin.ts",
      className: "Admin",
      operations: { total: { takes: {}, returns: "number", isWrite: false } },
    },
  },
  neverTwice: ["Counter.add"],
};
