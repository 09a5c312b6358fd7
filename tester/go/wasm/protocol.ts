/**
 * Encodes the events that the tester sends to a Go server's WebAssembly module, and decodes the effects that come back.
 * Each has a kind, up to three numbers, and some strings. The Go side is in inside/.
 */
import { parametersOf } from "../../engine/trace/method-calls";
import type { MethodCall } from "../../engine/trace/replica-methods";
import type { Boot, EventIn } from "../../engine/runtime/mailbox";
import type { ExportedClass, ServerClass, ServiceInterface } from "../../engine/runtime/entries";
import type { WireField } from "../../engine/runtime/wire";

/** The event kinds, in the same order as in inside/realm/realm.go. */
const EVENTS = [
  "server",
  "clerk",
  "request",
  "reply",
  "wake",
  "start",
  "snapshot",
  "kill",
  "operation",
  "dump",
  "slow",
  "method",
  "node",
  "ask",
  "unstall",
] as const;

/** An encoded event: the arguments of one call of the module's exported function `step`. */
export interface GoStep {
  kind: number;
  numbers: readonly number[];
  texts: readonly string[];
}

function step(kind: (typeof EVENTS)[number], numbers: readonly number[] = [], ...texts: string[]): GoStep {
  return { kind: EVENTS.indexOf(kind), numbers, texts };
}

export const WAKE = step("wake");

/** Asks for the stacks of all goroutines. */
export const DUMP = step("dump");

export function bootStep({
  role,
  servers,
  me,
  client = 0,
  serial = 0,
  maxRaftState,
  snapshotEvery = 0,
  state = "",
  snapshot = "",
}: Boot): GoStep {
  if (role === "clerk") return step("clerk", [servers, client, serial]);
  return step("server", [servers, me, role === "raft" ? snapshotEvery : maxRaftState], state, snapshot, `${serial}`);
}

/**
 * Returns the boot step for a program that designs its own messages. The last string is a `Node`
 * (inside/service/service.go).
 */
export function nodeStep(boot: Boot, service: ServiceInterface): GoStep {
  const { me, runs, maxRaftState, state = "", snapshot = "" } = boot;
  // A node's `runs` names one of the service's other classes of server or client. Without it, the node has the default
  // class. A client's `me` is negative.
  const serverOf = (name: string | undefined): ServerClass => service.otherServers?.[name ?? ""] ?? service.server;
  const { groups: all = [{ name: "", servers: [...Array(boot.servers).keys()], runs: undefined }] } = boot;
  const groups = all.map(({ name, servers, runs }) => {
    const { className, isPlain } = serverOf(runs);
    return { name, class: className, size: servers.length, isPlain };
  });
  const group = all.findIndex(({ servers }) => servers.includes(me));
  const clientOf = (name = ""): ExportedClass => service.otherClients?.[name] ?? service.clerk;
  const { className } = me < 0 ? clientOf(runs) : serverOf(runs);
  const earlier = boot.earlier?.map((name) => clientOf(name).className);
  const node = { class: className, groups, group, me: all[group]?.servers.indexOf(me) ?? -1, limit: maxRaftState };
  return step(
    "node",
    [maxRaftState],
    state,
    snapshot,
    JSON.stringify({ ...node, client: boot.client, earlier, serial: boot.serial }),
  );
}

export function encodeEvent(event: Exclude<EventIn, ["boot" | "luck", ...unknown[]]>): GoStep {
  switch (event[0]) {
    case "request":
      return step("request", [event[1]], event[2], event[3]);
    case "reply":
      return step("reply", [event[1]], event[2]);
    case "noreply":
      return step("reply", [event[1]], "");
    case "fire":
      return WAKE;
    case "start":
      return step("start", [], event[1]);
    case "snapshot":
      return step("snapshot", [event[1]], event[2]);
    case "slow":
      return step("slow", [event[1]]);
    case "unstall":
      return step("unstall", [event[1]]);
    case "kill":
      return step("kill");
    case "operation":
      return step("operation", [event[1]], event[2], event[3], event[4] ?? "");
    case "ask":
      return step("ask", [event[1]], toExportedName(event[2]), event[3]);
    default:
      return methodStep(event);
  }
}

/**
 * Returns the step that calls a method unknown to the Go labs' tester. Capitalizes the name, and passes arguments as
 * JSON.
 */
function methodStep([name, ...args]: MethodCall): GoStep {
  const texts = parametersOf(name).map(([, type], i) => (type === "Json" ? `${args[i]}` : JSON.stringify(args[i])));
  return step("method", [texts.length], toExportedName(name), ...texts);
}

function toExportedName(name: string): string {
  return name[0].toUpperCase() + name.slice(1);
}

/** The raw, unvalidated arguments of an effect from the module. */
export type RawEffect = [a: number, b: number, c: number, first: string, second: string];

/**
 * Decoders for the effects, in the same order as in inside/host/host.go. A saved failure holds a compiled module, so a
 * new effect goes at the end. The realm handles `layout`, `receiver`, `goroutines`, `holdTimers` and `crashDoubt`
 * itself.
 */
export const EFFECTS: readonly ((...raw: RawEffect) => WireField[])[] = [
  (call, to, _, method, args) => ["send", call, to, method, args],
  (request, _b, _c, reply) => ["answer", request, reply],
  (_a, _b, _c, state) => ["save", state, undefined],
  (_a, _b, _c, state, snapshot) => ["save", state, snapshot],
  (index, _b, _c, command) => ["apply", index, command],
  (index, term, _, snapshot) => ["applySnapshot", index, term, snapshot],
  (index, term, isLeader) => ["started", index, term, isLeader === 1],
  (term, isLeader) => ["state", term, isLeader === 1],
  (operation) => ["done", operation, undefined],
  (operation, _b, _c, value) => ["done", operation, value],
  (_a, _b, _c, text) => ["log", "warn", text],
  (_a, _b, _c, text) => ["throw", "misuse", text, "", undefined, undefined],
  (_a, _b, _c, text) => ["throw", "no-handler", text, "", undefined, undefined],
  (_a, _b, _c, text) => ["throw", "contract", text, "", undefined, undefined],
  (address, stringType, intType, shape) => ["layout", address, stringType, intType, shape],
  (_a, _b, _c, stacks) => ["goroutines", stacks],
  (isHeld) => ["holdTimers", isHeld === 1],
  (_a, _b, _c, text) => ["log", "doubt", text],
  (address, type, _, name) => ["receiver", name, address, type],
  (_a, _b, _c, text) => ["crashDoubt", text],
];

/**
 * The grace period in which a killed server's calls and saves are ignored, as in the Go labs' own tester. Students'
 * loops check `killed()` only between waits, so this leaves time for one last timeout.
 */
export const GO_KILL_GRACE_US = 2_500_000;
