/** The key/value service of Labs 3A and 3B (docs/students/interface.md#clerks). */
import { keyValueLaw, service } from "raftlab/kit";

export default service({
  name: "kv",
  server: { file: "server.ts", className: "KVServer" },
  clerk: { file: "client.ts", className: "Clerk" },
  operations: {
    get: { takes: { key: "string" }, returns: "string" },
    put: { takes: { key: "string", value: "string" }, isWrite: true },
    append: { takes: { key: "string", value: "string" }, isWrite: true },
  },
  model: keyValueLaw,
  // Audits append to one key, so each read shows all earlier writes. Walks also overwrite it, and use a second key.
  walk: {
    read: ["get", "x"],
    write: (unique) => ["append", "x", `(${unique})`],
    writeApart: (unique) => ["put", unique.slice(0, 40), unique],
    others: (unique) => [
      ["put", "x", `(${unique})`],
      ["put", "y", `(${unique})`],
      ["append", "y", `(${unique})`],
    ],
  },
});
