/**
 * Checks an exported file against the parts of the Trace Event Format that we use.
 * The format: https://docs.google.com/document/d/1CvAClvFfyA5R-PhYUmn5OOQtYMH4h6I0nSsKchNAySU/preview
 * How Perfetto reads it: https://perfetto.dev/docs/getting-started/other-formats and https://perfetto.dev/docs/faq
 *
 * The format requires `ph`, `ts`, `pid` and `tid` (depending on the phase), `dur` for X, an id for async events and
 * flows, and a scope of g, p or t for an instant. Slices of a thread must nest, or Perfetto moves them to a separate
 * track. The end of a flow binds to the enclosing slice only with `bp: "e"`, and otherwise to the next slice.
 *
 * This check is stricter, so that no viewer has to guess. Metadata must come first, and the rest in time order
 * (Perfetto sorts stably, and an arrow binds to the slice that is open at that point). Times must be whole
 * microseconds. No process may have ID 0 (Perfetto's idle task), no thread ID may appear in two processes, and every
 * async slice and arrow must end.
 */
import * as z from "zod";

const id = z.int().positive();
const common = { name: z.string().min(1), pid: id, tid: id };
const timed = { ...common, ts: z.int().nonnegative() };
const args = z.record(z.string(), z.unknown());

/** The required and optional fields of each phase. No other fields are allowed. */
const record = z.discriminatedUnion("ph", [
  z.strictObject({ ...timed, ph: z.literal("X"), dur: z.int().nonnegative(), cat: z.string(), args: args.optional() }),
  z.strictObject({ ...timed, ph: z.literal("i"), s: z.enum(["g", "p", "t"]), cat: z.string(), args: args.optional() }),
  z.strictObject({ ...timed, ph: z.literal("C"), args: z.record(z.string(), z.number()) }),
  z.strictObject({ ...timed, ph: z.literal("b"), cat: z.string(), id, args: args.optional() }),
  z.strictObject({ ...timed, ph: z.literal("e"), cat: z.string(), id }),
  z.strictObject({ ...timed, ph: z.literal("s"), cat: z.string(), id }),
  z.strictObject({ ...timed, ph: z.literal("f"), cat: z.string(), id, bp: z.literal("e") }),
  z.strictObject({
    ...common,
    ph: z.literal("M"),
    name: z.enum(["process_name", "process_sort_index", "thread_name"]),
    args: z.union([z.strictObject({ name: z.string().min(1) }), z.strictObject({ sort_index: z.int() })]),
  }),
]);

const file = z.strictObject({
  displayTimeUnit: z.enum(["ms", "ns"]),
  otherData: z.record(z.string(), z.union([z.string(), z.number()])),
  traceEvents: z.array(z.unknown()),
});

type ValidRecord = z.infer<typeof record>;
type OfPhase<P extends ValidRecord["ph"]> = Extract<ValidRecord, { ph: P }>;

/** Returns a message for each format violation in a file, or an empty list if the file is valid. */
export function breachesOfFormat(text: string): string[] {
  const whole = file.safeParse(JSON.parse(text));
  if (!whole.success) return [`the file: ${z.prettifyError(whole.error)}`];
  const results = whole.data.traceEvents.map((each) => record.safeParse(each));
  const misshapen = results.flatMap((each, i) => (each.success ? [] : [`event ${i}: ${z.prettifyError(each.error)}`]));
  if (misshapen.length > 0) return misshapen;
  const records = results.map((each) => each.data!);
  return [...metadataFirst(records), ...checkNames(records), ...inOrder(records), ...checkNesting(records)].concat(
    pairs(records, "b", "e"),
    pairs(records, "s", "f"),
    checkArrows(records),
  );
}

function ofPhase<P extends ValidRecord["ph"]>(records: readonly ValidRecord[], ph: P): OfPhase<P>[] {
  return records.filter((each): each is OfPhase<P> => each.ph === ph);
}

/** Checks that metadata comes before all other records. */
function metadataFirst(records: readonly ValidRecord[]): string[] {
  const first = records.findIndex(({ ph }) => ph !== "M");
  const late = records.slice(first).filter(({ ph }) => ph === "M");
  return late.map(({ name, pid }) => `${name} of process ${pid} comes after other events`);
}

/** Checks that every process and thread has exactly one name, and that each thread belongs to one process. */
function checkNames(records: readonly ValidRecord[]): string[] {
  const processes = new Map<number, number>();
  const threads = new Map<number, number>();
  for (const { name, pid, tid } of ofPhase(records, "M")) {
    if (name === "process_name") processes.set(pid, (processes.get(pid) ?? 0) + 1);
    if (name === "thread_name") threads.set(tid, threads.has(tid) ? -1 : pid);
  }
  const twice = [...processes].filter(([, times]) => times > 1).map(([pid]) => `process ${pid} has two names`);
  const wrong = records.flatMap(({ ph, pid, tid }) => {
    if (!processes.has(pid)) return [`process ${pid} has no name`];
    return ph !== "M" && threads.get(tid) !== pid ? [`thread ${tid} of process ${pid} has no name, or two`] : [];
  });
  return [...twice, ...new Set(wrong)];
}

function inOrder(records: readonly ValidRecord[]): string[] {
  let lastTs = 0;
  return records.flatMap((each) => {
    if (each.ph === "M") return [];
    const isEarlier = each.ts < lastTs;
    lastTs = Math.max(lastTs, each.ts);
    return isEarlier ? [`${each.name} at ${each.ts} comes after ${lastTs}`] : [];
  });
}

/** Checks that any two slices of a thread are either nested or disjoint. */
function checkNesting(records: readonly ValidRecord[]): string[] {
  const stacks = new Map<number, number[]>();
  const slices = ofPhase(records, "X").sort((a, b) => a.ts - b.ts || b.dur - a.dur);
  return slices.flatMap(({ name, tid, ts, dur }) => {
    const stack = (stacks.get(tid) ?? []).filter((end) => end > ts);
    stacks.set(tid, [...stack, ts + dur]);
    return stack.some((end) => ts + dur > end) ? [`slice ${name} at ${ts} on thread ${tid} sticks out of another`] : [];
  });
}

/** Checks that each async slice or flow has one start followed by one end, with the same id, category and name. */
function pairs(records: readonly ValidRecord[], first: "b" | "s", second: "e" | "f"): string[] {
  const open = new Map<string, number>();
  const closed = new Set<string>();
  const wrong: string[] = [];
  for (const each of records) {
    if (each.ph !== first && each.ph !== second) continue;
    const key = `${each.cat} ${each.id} ${each.name}`;
    if (each.ph === first) {
      if (open.has(key) || closed.has(key)) wrong.push(`${first} of ${key} twice`);
      open.set(key, each.ts);
    } else if (!open.delete(key)) wrong.push(`${second} of ${key} without ${first} before it`);
    else closed.add(key);
  }
  return [...wrong, ...[...open.keys()].map((key) => `${first} of ${key} without ${second}`)];
}

/** Checks that both ends of each arrow are inside a slice that they can bind to. */
function checkArrows(records: readonly ValidRecord[]): string[] {
  const slices = new Map<number, { ts: number; end: number }[]>();
  return records.flatMap((each) => {
    if (each.ph === "X")
      slices.set(each.tid, [...(slices.get(each.tid) ?? []).slice(-8), { ts: each.ts, end: each.ts + each.dur }]);
    if (each.ph !== "s" && each.ph !== "f") return [];
    const isBound = slices.get(each.tid)?.some(({ ts, end }) => ts <= each.ts && each.ts <= end);
    return isBound ? [] : [`${each.ph} of ${each.name} at ${each.ts} is not inside any slice of thread ${each.tid}`];
  });
}
