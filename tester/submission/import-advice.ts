/**
 * Says what to write in place of an import that a submission can't have. The compiler and the type check both use these
 * words.
 */
import { NODE_MODULES, withoutPrefix } from "../engine/runtime/node-modules/names";
import { describeUnavailable, isLeftOut, adviceFor, type Advice } from "./global-advice";

export const IMPORT_RULE = `a submission may import only "raftlab", its own files, and Node's ${NODE_MODULES.slice(0, -1).join(", ")} and ${NODE_MODULES.at(-1)}`;

const FOR_MODULES: Advice = [
  [/^(fs|fs-extra|path|sqlite3?|level)$/, "save state with the persister"],
  [/^(net|http[s2]?|dgram|dns|tls|axios|express|ws|node-fetch)$/, "reach other servers with peer.call"],
  [/^(child_process|cluster|worker_threads)$/, "run concurrent work in async functions"],
  [/^(console|debug|pino|winston|chalk)$/, "print with the global console.log"],
  [/^(os|dotenv)$/, "use constants for settings, and process.env for a debug switch"],
  [/^(buffer|string_decoder|v8)$/, "encode with JSON.stringify or TextEncoder, and copy with structuredClone"],
  [/^(stream|rxjs|eventemitter[23]|mitt)$/, 'use EventEmitter from "node:events"'],
  [/^(uuid|nanoid|ulid)$/, 'use randomUUID from "node:crypto"'],
  [/^(delay|p-timeout)$/, 'use sleep from "raftlab", with Promise.race for a timeout'],
  [
    /^(async-(mutex|lock)|p-(limit|queue))$/,
    "nothing interrupts your code until it awaits, so call the function directly. To run async jobs one at a time, write queue = queue.then(job)",
  ],
  [/^(lodash.*|underscore|ramda)$/, "use the methods of Array and Object, and structuredClone for a deep copy"],
  [/^(test|jest|@jest|vitest|chai|tiny-invariant)$/, 'check with "node:assert", and keep tests in my-tests/'],
];

const FOR_CRYPTO: Advice = [
  [/random/i, "use randomUUID() for an ID, randomInt(max) for a number, or getRandomValues(array) for bytes"],
  [/hash|hmac|subtle/i, "compare the strings themselves, or compute a simple hash with charCodeAt"],
  [/^/, 'use randomUUID, randomInt or getRandomValues from "node:crypto"'],
];

const FOR_MEMBERS: Readonly<Record<string, Advice | undefined>> = {
  crypto: FOR_CRYPTO,
  events: [[/^(getEventListeners|listenerCount|getMaxListeners)$/, "use the emitter's own methods"]],
  perf_hooks: [[/^/, "use performance.now()"]],
  util: [
    [/^types$/, "use instanceof"],
    [/^stripVTControlCharacters$/, "leave the call out, because styleText adds no styles here"],
    [/^inherits$/, "use extends"],
    [/^formatWithOptions$/, "use format and inspect"],
  ],
};

/** Returns the error for an import that is neither relative nor one of those allowed. */
export function describeRefusedImport(specifier: string): string {
  // An editor may have added these automatically.
  if (/^raftlab\/(kit|testing)$/.test(specifier))
    return `imports "${specifier}", which is for tests: import from "raftlab"`;
  const instead = adviceFor(withoutPrefix(specifier).split("/")[0], FOR_MODULES);
  if (instead !== undefined) return `imports "${specifier}", which isn't available to submissions: ${instead}`;
  return `imports "${specifier}"; ${IMPORT_RULE}. Put the code in a file of your own, and import that as "./name"`;
}

/** Returns the error for a member that one of the allowed Node modules lacks. */
export function describeRefusedMember(module: string, member: string): string {
  if (isLeftOut(`${module}.${member}`)) return describeUnavailable(`${module}.${member}`);
  const instead = adviceFor(member, FOR_MEMBERS[module] ?? []) ?? "docs/students/interface.md#imports lists what is";
  return `uses ${module}.${member}, which isn't available to submissions: ${instead}`;
}
