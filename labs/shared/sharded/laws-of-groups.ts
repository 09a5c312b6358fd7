/** The laws of shard groups. They check a group's replies. */
import type { LawFinding, NodeId } from "raftlab/kit";
import { lawOnMessages, show, showResult, type Answer, type Call, type History } from "../versioned/history";
import { FIRST_GROUP, shardOf } from "./config";
import { answerTo, movesIn, locateKey, type Moves, type MoveRequest } from "./moves";

type Row = { key: string; value: string; version: number };

const RESULTS: readonly unknown[] = ["OK", "ErrNoKey", "ErrVersion"];

function isOnKey({ method }: Call): boolean {
  return method === "ShardServer.get" || method === "ShardServer.put";
}

/**
 * Returns the first freeze of a shard that the group accepted after the shard's latest install there, along with the
 * reply.
 */
function frozenBy(moves: Moves, shard: number, group: string): { step: MoveRequest; answer: Answer } | undefined {
  const installed = moves.highest(shard, { verb: "install", group });
  const step = moves
    .stepsOf(shard, { verb: "freeze", group })
    .find((each) => each.num > installed && answerTo(each, "OK"));
  return step && { step, answer: moves.firstOk(shard, { verb: "freeze", group, num: step.num })! };
}

export const onlyOwnersAnswer = lawOnMessages(
  "A group answers only for the shards that it serves",
  (history) => ({
    answered(call, answer) {
      if (!isOnKey(call) || !RESULTS.includes(answer.reply.status)) return undefined;
      const moves = movesIn(history);
      const key = call.args.key as string;
      const group = moves.groupOf(answer.server);
      const shard = shardOf(key);
      const frozen = frozenBy(moves, shard, group);
      const installs = moves.stepsOf(shard, { verb: "install", group });
      const isNew =
        group !== FIRST_GROUP && installs.every(({ call }) => call.delivered.length + call.answers.length === 0);
      if (!isNew && (frozen === undefined || frozen.answer.n > answer.delivered.n)) return undefined;
      const why = isNew ? "has never received" : `had frozen for configuration ${frozen!.step.num}`;
      const asked = `${history.run.nameOf(answer.server)} served a ${call.method.slice(-3)} of ${show(key)}`;
      const what = `${asked} from shard ${shard}, which ${group} ${why}.${isNew ? locateKey(history, key).sentence : ""}`;
      const line = history.lineOfCall(call);
      return moves.about(shard, { what, expected: "ErrWrongGroup", got: showResult(answer.reply) }, [line]);
    },
  }),
  { kind: "other" },
);

/**
 * Describes how `data` fails to reflect a successful put. Returns undefined if it contains that write or a later one.
 */
function lacks(data: readonly Row[], put: Call): Pick<LawFinding, "expected" | "got"> | undefined {
  const { key, value, version } = put.args as Row;
  const row = data.find((each) => each.key === key);
  if (row !== undefined && (row.version > version + 1 || (row.version === version + 1 && row.value === value)))
    return undefined;
  const expected = `${show(key)} with ${show(value)} at version ${version + 1}`;
  return { expected, got: row === undefined ? "no such key" : `${show(row.value)} at version ${row.version}` };
}

/** Describes the first key on which two copies of a shard differ. Returns undefined if they are equal. */
export function differenceOf(first: unknown, second: unknown): Pick<LawFinding, "expected" | "got"> | undefined {
  const [a, b] = [first, second].map((data) => new Map((data as Row[]).map((row) => [row.key, row])));
  const key = [...a.keys(), ...b.keys()].find(
    (each) => a.get(each)?.value !== b.get(each)?.value || a.get(each)?.version !== b.get(each)?.version,
  );
  const tell = (row: Row | undefined): string =>
    row === undefined ? `no key ${show(key)}` : `${show(key)} with ${show(row.value)} at version ${row.version}`;
  return key === undefined ? undefined : { expected: tell(a.get(key)), got: tell(b.get(key)) };
}

function onFreeze(history: History, step: MoveRequest, answer: Answer): LawFinding | undefined {
  const moves = movesIn(history);
  const { shard, num, group } = step;
  if (moves.highest(shard, { verb: "delete", group }) >= num || moves.highest(shard, { group }) > num) return undefined;
  const first = moves.firstOk(shard, { verb: "freeze", num, group })!;
  const data = answer.reply.data as Row[];
  const freeze = `${group}'s reply to the freeze of shard ${shard} for configuration ${num}`;
  if (first !== answer) {
    const difference = differenceOf(first.reply.data, data);
    return difference && moves.about(shard, { what: `${freeze} differs from its first reply.`, ...difference });
  }
  const stray = data.find(({ key }) => shardOf(key) !== shard);
  if (stray !== undefined) {
    const what = `${freeze} contains the key ${show(stray.key)}, which is in shard ${shardOf(stray.key)}.`;
    return moves.about(shard, { what });
  }
  const written = moves.putsOn(shard).filter(({ answers }) => answers[0]?.reply.status === "OK");
  const put = written.reverse().find((each) => lacks(data, each));
  if (put === undefined) return undefined;
  const arrival = { ...answer.delivered, text: `the freeze reaches ${history.run.nameOf(answer.server)}` };
  const write = history.lineOfCall(put);
  const what = `${freeze} is missing a write that was acknowledged with OK.`;
  const kept = [write, arrival, moves.lineOf(step, answer)];
  return {
    what,
    ...lacks(data, put),
    ...history.evidence(
      moves.listMoves(shard).filter(({ n }) => n > write.n),
      kept,
    ),
  };
}

function onWrite(history: History, put: Call, { server }: Answer): LawFinding | undefined {
  const moves = movesIn(history);
  const shard = shardOf(put.args.key as string);
  const group = moves.groupOf(server);
  const frozen = frozenBy(moves, shard, group);
  const difference = frozen && lacks(frozen.answer.reply.data as Row[], put);
  if (difference === undefined) return undefined;
  const what =
    `${group} accepted a write that is missing from its reply to the freeze of shard ${shard} for configuration ` +
    `${frozen!.step.num}.`;
  return moves.about(shard, { what, ...difference }, [history.lineOfCall(put)]);
}

export const freezesReturnEverything = lawOnMessages(
  "A freeze returns every write to its shard",
  (history) => ({
    answered(call, answer) {
      if (answer.reply.status !== "OK") return undefined;
      if (call.method === "ShardServer.put") return onWrite(history, call, answer);
      const step = movesIn(history).stepOf(call);
      return step?.verb === "freeze" ? onFreeze(history, step, answer) : undefined;
    },
  }),
  { kind: "other" },
);

export const oldNumbersAreStale = lawOnMessages(
  "A group rejects old configuration numbers, and only those",
  (history) => ({
    answered(call, answer) {
      const moves = movesIn(history);
      const step = moves.stepOf(call);
      if (step === undefined) return undefined;
      const { verb, shard, num, group } = step;
      const request = `the ${verb} of shard ${shard} for configuration ${num}`;
      const kept = [moves.lineOf(step, answer)];
      const later = moves.stepsOf(shard, { group }).filter((each) => each.num > num);
      const seen = later.find((each) => (answerTo(each, "OK")?.n ?? Infinity) < answer.delivered.n);
      if (answer.reply.status === "OK" && seen !== undefined) {
        const what = `${group} accepted ${request}, but it had already seen configuration ${seen.num} for that shard.`;
        return moves.about(shard, { what, expected: "ErrStale", got: "OK" }, kept);
      }
      const deleted = verb === "freeze" ? moves.firstOk(shard, { verb: "delete", group, num }) : undefined;
      if (answer.reply.status === "OK" && (deleted?.n ?? Infinity) < answer.delivered.n) {
        const what = `${group} accepted ${request}, but it had already deleted the shard for that configuration.`;
        return moves.about(shard, { what, expected: "ErrStale", got: "OK" }, kept);
      }
      const mayBeDeleted = verb === "freeze" && moves.highest(shard, { verb: "delete", group }) >= num;
      if (answer.reply.status !== "ErrStale" || later.length > 0 || mayBeDeleted) return undefined;
      const what = `${group} rejected ${request}, but it had seen no later configuration for that shard.`;
      return moves.about(shard, { what, expected: "OK", got: "ErrStale" }, kept);
    },
  }),
  { id: "a-group-refuses-old-numbers-and-only-those", kind: "other" },
);

export const changesGoThroughTheLog = lawOnMessages(
  "A group applies a change before it replies OK",
  (history) => {
    /** The number of the last event in which each server applied an entry, installed a snapshot or booted. */
    const appliedAt = new Map<NodeId, number>();
    const note = ({ server, n }: { server: NodeId; n: number }): undefined => void appliedAt.set(server, n);
    return {
      apply: note,
      applySnapshot: note,
      boot: note,
      answered(call, answer) {
        const moves = movesIn(history);
        const step = moves.stepOf(call);
        if (answer.reply.status !== "OK" || (step === undefined && call.method !== "ShardServer.put")) return undefined;
        // A server may answer a repeated step from a saved result, so look for an entry applied since the first copy
        // was sent.
        const first = step === undefined ? call : moves.stepsOf(step.shard, step)[0].call;
        if (appliedAt.get(answer.server)! > first.sent.n) return undefined;
        const shard = step?.shard ?? shardOf(call.args.key as string);
        const request =
          step === undefined
            ? `a put of ${show(call.args.key)} in shard ${shard}`
            : `the ${step.verb} of shard ${shard} for configuration ${step.num}`;
        const what = `${history.run.nameOf(answer.server)} replied OK to ${request}, but it had applied no entry since the request was sent.`;
        return moves.about(shard, { what }, [history.lineOfCall(call)]);
      },
    };
  },
  { id: "a-group-answers-a-change-after-it-has-applied-it", kind: "other" },
);
