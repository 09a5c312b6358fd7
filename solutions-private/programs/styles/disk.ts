/** Styles that save different state than the reference, or save it in a different format. */
import { diskText, onDisk } from "./edges";
import { LAB_2, type Style } from "./style";

/** Returns a style that saves a sentinel at log[0], with the term of the snapshot's last entry. */
function sentinel(kind: string, entry: string): Style {
  return {
    name: `sentinel-${kind}`,
    way: `The saved log has ${entry} at log[0], so the first entry is at log[1].`,
    labs: LAB_2,
    changes: onDisk({
      written: `{ currentTerm, votedFor, log: [${entry}, ...log], lastIncludedIndex, lastIncludedTerm }`,
      readBack: `{ ...kept, log: kept.log.slice(1) }`,
    }),
  };
}

const sentinels: readonly Style[] = [
  sentinel("null-command", `{ term: lastIncludedTerm, command: null }`),
  sentinel("zero-command", `{ term: lastIncludedTerm, command: 0 }`),
  sentinel("empty-command", `{ term: lastIncludedTerm, command: "" }`),
  sentinel("no-command", `{ term: lastIncludedTerm }`),
  sentinel("null", `null`),
];

const bases: readonly Style[] = [
  {
    name: "base-is-an-entry",
    way: "The snapshot's last entry stays at log[0], with its command if this server had it.",
    labs: LAB_2,
    changes: diskText(`
interface State {
  log: LogEntry[];
  lastIncludedIndex: number;
  lastIncludedTerm: number;
}

/** As it was saved last. */
let before = { lastIncludedIndex: 0, log: [{ term: 0, command: null as Json }] };

function toDisk(text: string): string {
  const { lastIncludedTerm, ...state } = JSON.parse(text) as State;
  const known = before.log[state.lastIncludedIndex - before.lastIncludedIndex];
  const first = known?.term === lastIncludedTerm ? known : { term: lastIncludedTerm, command: null };
  before = { ...state, log: [first, ...state.log] };
  return JSON.stringify(before);
}

function fromDisk(text: string): string {
  before = JSON.parse(text);
  return JSON.stringify({ ...before, log: before.log.slice(1), lastIncludedTerm: before.log[0].term });
}`),
  },
  {
    name: "base-of-another-name",
    way: "The snapshot's last index and term are saved as offset and offsetTerm.",
    labs: LAB_2,
    changes: onDisk({
      written: `{ currentTerm, votedFor, log, offset: lastIncludedIndex, offsetTerm: lastIncludedTerm }`,
      readBack: `{ ...kept, lastIncludedIndex: kept.offset, lastIncludedTerm: kept.offsetTerm }`,
    }),
  },
  {
    name: "base-in-the-sentinel",
    way: "Saved entries include their index. Only the entry at log[0] shows where the snapshot ends.",
    labs: LAB_2,
    changes: onDisk({
      written: `{
    currentTerm,
    votedFor,
    log: [{ term: lastIncludedTerm, command: null }, ...log].map((entry, i) => ({ index: lastIncludedIndex + i, ...entry })),
  }`,
      readBack: `{
    ...kept,
    log: kept.log.slice(1).map(({ term, command }: LogEntry) => ({ term, command })),
    lastIncludedIndex: kept.log[0].index,
    lastIncludedTerm: kept.log[0].term,
  }`,
    }),
  },
];

const forms: readonly Style[] = [
  {
    name: "log-as-object",
    way: "The log is saved as an object that maps indices to entries.",
    labs: LAB_2,
    changes: onDisk({
      written: `{
    currentTerm, votedFor, lastIncludedIndex, lastIncludedTerm,
    log: Object.fromEntries(log.map((entry, i) => [lastIncludedIndex + 1 + i, entry])),
  }`,
      readBack: `{ ...kept, log: Object.values(kept.log) }`,
    }),
  },
  {
    name: "log-as-map",
    way: "The log is a Map, saved as pairs of an index and an entry.",
    labs: LAB_2,
    changes: onDisk({
      written: `{
    currentTerm, votedFor, lastIncludedIndex, lastIncludedTerm,
    log: [...new Map(log.map((entry, i) => [lastIncludedIndex + 1 + i, entry]))],
  }`,
      readBack: `{ ...kept, log: [...new Map<number, LogEntry>(kept.log).values()] }`,
    }),
  },
  {
    name: "disk-of-other-names",
    way: "The saved fields have different names: t, vote, and entries with an epoch and an op.",
    labs: LAB_2,
    changes: onDisk({
      written: `{
    t: currentTerm, vote: votedFor, snap: [lastIncludedIndex, lastIncludedTerm],
    entries: log.map(({ term, command }) => ({ epoch: term, op: command })),
  }`,
      readBack: `{
    currentTerm: kept.t, votedFor: kept.vote, lastIncludedIndex: kept.snap[0], lastIncludedTerm: kept.snap[1],
    log: kept.entries.map(({ epoch, op }: { epoch: number; op: Json }) => ({ term: epoch, command: op })),
  }`,
    }),
  },
  {
    name: "base64",
    way: "The state is saved as base64-encoded JSON.",
    labs: LAB_2,
    changes: diskText(`
const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

function toDisk(state: string): string {
  const bytes = new TextEncoder().encode(state);
  let text = "";
  for (let i = 0; i < bytes.length; i += 3) {
    const bits = (bytes[i] << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    for (const shift of [18, 12, 6, 0]) text += DIGITS[(bits >> shift) & 63];
  }
  const missing = (3 - (bytes.length % 3)) % 3;
  return text.slice(0, text.length - missing) + "=".repeat(missing);
}

function fromDisk(text: string): string {
  const digits = text.replace(/=+$/, "");
  const bytes = new Uint8Array(Math.floor((digits.length * 3) / 4));
  for (let i = 0; i < bytes.length; i++) {
    const at = Math.floor((i * 4) / 3);
    const bits = (DIGITS.indexOf(digits[at]) << 6) | DIGITS.indexOf(digits[at + 1]);
    bytes[i] = bits >> (4 - 2 * (i % 3));
  }
  return new TextDecoder().decode(bytes);
}`),
  },
];

export const diskStyles: readonly Style[] = [
  {
    name: "nothing-saved",
    way: "Nothing is saved: the READMEs leave that for lab 2C.",
    labs: ["2a", "2b"],
    changes: [{ find: `this.persister.save(state, snapshot);`, replace: `void [state, snapshot]; // lab 2C` }],
  },
  ...sentinels,
  ...bases,
  ...forms,
];
