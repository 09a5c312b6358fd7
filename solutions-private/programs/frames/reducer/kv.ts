export type Op = { verb: "get" | "put" | "append"; k: string; v: string; who: string; no: number };
export type Res = { ok: true; v: string } | { ok: false };

type Wait = Readonly<{ ticket: number; idx: number; who: string; no: number; age: number }>;

export type Kv = Readonly<{
  data: ReadonlyMap<string, string>;
  seen: ReadonlyMap<string, number>;
  upto: number;
  waits: readonly Wait[];
}>;

export type Reply = { ticket: number; res: Res };
export type KvStep = readonly [Kv, readonly Reply[]];

const MAX_AGE = 10;

export const empty: Kv = { data: new Map(), seen: new Map(), upto: 0, waits: [] };

const read = (kv: Kv, k: string): string => kv.data.get(k) ?? "";
const refuse = (w: Wait): Reply => ({ ticket: w.ticket, res: { ok: false } });

function execute(kv: Kv, op: Op): Kv {
  if (op.verb === "get" || op.no <= (kv.seen.get(op.who) ?? 0)) return kv;
  const v = op.verb === "put" ? op.v : read(kv, op.k) + op.v;
  return { ...kv, data: new Map(kv.data).set(op.k, v), seen: new Map(kv.seen).set(op.who, op.no) };
}

export function onSubmit(kv: Kv, ticket: number, idx: number, op: Op): KvStep {
  return [{ ...kv, waits: [...kv.waits, { ticket, idx, who: op.who, no: op.no, age: 0 }] }, []];
}

export function onEntry(before: Kv, idx: number, op: Op): KvStep {
  const kv = execute(before, op);
  const res: Res = { ok: true, v: op.verb === "get" ? read(kv, op.k) : "" };
  const replies = kv.waits
    .filter((w) => w.idx === idx)
    .map((w) => (w.who === op.who && w.no === op.no ? { ticket: w.ticket, res } : refuse(w)));
  return [{ ...kv, upto: idx, waits: kv.waits.filter((w) => w.idx !== idx) }, replies];
}

export function onTick(kv: Kv): KvStep {
  const aged = kv.waits.map((w) => ({ ...w, age: w.age + 1 }));
  const stale = aged.filter((w) => w.age >= MAX_AGE);
  return [{ ...kv, waits: aged.filter((w) => w.age < MAX_AGE) }, stale.map(refuse)];
}

export function freeze(kv: Kv): string {
  return JSON.stringify({ data: [...kv.data], seen: [...kv.seen], upto: kv.upto });
}

export function onImage(kv: Kv, blob: string): KvStep {
  const img = JSON.parse(blob) as { data: [string, string][]; seen: [string, number][]; upto: number };
  return [{ ...kv, data: new Map(img.data), seen: new Map(img.seen), upto: img.upto }, []];
}
