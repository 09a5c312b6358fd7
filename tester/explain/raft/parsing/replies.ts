/**
 * Parses a Raft reply's term and its verdict (yes or no), whatever the student's program calls these fields, for the
 * diagnosis. It infers one layout for the replies to each form of request (its method, plus its kind if the method
 * carries several).
 *
 * A verdict may be a flag (`{ ok: true }`), a word (`{ result: "stale" }`), the ID of the server that got the vote, or
 * the index that the follower has reached. A path names a field of the parsed reply, and `MIN_SHARE` is the fraction of
 * replies that an inference must explain.
 */
import { parseJson } from "../../../engine/trace/json-text";
import type { EventOf, JsonText, NodeId, TraceEvent } from "../../../engine/trace/event";
import { maxBy } from "../../search-lists";
import { endOf, type RaftReply, type RaftRequest } from "../message";
import { MIN_SHARE, type Evidence } from "./evidence";
import { mostCommon, isInteger, scalarsIn, isId, varies } from "./json";
import type { Messages } from "./messages";
import { REFUSAL_NAME, FIELD_NAMES, findPathByName } from "./request-reader";
import { findProvenAnswers } from "./proven-answers";
import { sumBy } from "../../../base/sum";

/** Matches words that mean no. We rely on it only after another value of the same field is proven to mean yes. */
const REFUSAL_WORD =
  /^"(no|nope|false|nack|ko|.*(refus|reject|declin|den[iy]|fail|conflict|mismatch|stale|behind|old).*)"$/i;
/** The maximum number of distinct values of a verdict. A field with more is an index or a term. */
const VALUES_MAX = 8;

const FLAGS: readonly unknown[] = [true, false, 1, 0];

/** The numbers, strings, booleans and nulls in a reply, by JSON path. */
type Scalars = ReadonlyMap<string, unknown>;

/** The layout of the replies to one form of request. */
interface ReplyShape {
  term?: string | undefined;
  /** The path of the verdict, and whether each of its values (as JSON) means yes. */
  verdict?: { path: string; values: ReadonlyMap<string, boolean> } | undefined;
  /**
   * The paths of numbers that can't be flags: they have values other than 0 and 1, or were 0 in a reply that meant yes.
   */
  numbers?: ReadonlySet<string> | undefined;
  /**
   * The path of the ID that the server voted for, and the offset: that ID minus the kit's number for the same server.
   */
  voted?: { path: string; offset: number } | undefined;
  /**
   * The path at which a follower reports its last matching index, and the offset: the reported number minus the real
   * index.
   */
  upTo?: { path: string; offset: number } | undefined;
}

interface ObservedReply {
  call: number;
  server: NodeId;
  scalars: Scalars;
  /** The verdict that the servers' later behavior proves, or undefined if nothing proves it. */
  isYes: boolean | undefined;
  /** The term of the server that replied. */
  term: number | undefined;
  /** Its term when the request arrived. */
  termBefore: number | undefined;
  requestTerm: number;
  /** The last log index that the request covers. */
  end: number | undefined;
  candidate: NodeId | undefined;
}

/** Finds the verdict field by its usual names, or from the replies whose meaning is proven (proven-answers.ts). */
export class Replies {
  private readonly shapes = new Map<string, ReplyShape>();
  private readonly texts = new Map<JsonText, Scalars>();

  constructor(
    events: readonly TraceEvent[],
    private readonly requests: Pick<Messages, "requestOf" | "formOf">,
    evidence: Evidence,
  ) {
    const verdicts = findProvenAnswers(events, (call) => requests.requestOf(call), evidence);
    const replies = events.flatMap((event): ObservedReply[] => {
      const request = event.kind === "answer" && requests.requestOf(event.call);
      if (!request) return [];
      const { server, call, reply, n } = event;
      const { term, termBefore } = evidence.at(n);
      const scalars = this.scalarsOf(reply);
      const isYes = verdicts.get(call);
      const requestFields = { requestTerm: request.term, end: endOf(request), candidate: candidateOf(request) };
      return [{ call, server, scalars, isYes, term, termBefore, ...requestFields }];
    });
    const byForm = Map.groupBy(replies, ({ call }) => requests.formOf(call)!);
    const shapes = [...byForm].map(([form, observed]) => ({ form, observed, shape: inferShape(observed) }));
    for (const { form, observed, shape } of shapes) {
      // Replies to another form of request may have revealed the meaning of the same field.
      const verdict = shape.verdict ?? shapes.find((other) => verdictFits(other.shape, observed))?.shape.verdict;
      this.shapes.set(form, { ...shape, verdict, upTo: inferLastIndexField(observed, { ...shape, verdict }) });
    }
    // A reply to a heartbeat may also report the last matching index, under the same name.
    const upTo = [...this.shapes.values()].find((shape) => shape.upTo !== undefined)?.upTo;
    for (const { form, observed } of shapes) {
      if (observed.every(({ end }) => end === undefined)) this.shapes.set(form, { ...this.shapes.get(form), upTo });
    }
  }

  /**
   * Parses one reply. The verdict comes from the verdict field, or else from the ID that was voted for, or else from
   * the reported index.
   */
  read({ call, reply }: Pick<EventOf<"answer">, "call" | "reply">): RaftReply {
    const scalars = this.scalarsOf(reply);
    const shape = this.shapes.get(this.requests.formOf(call) ?? "") ?? {};
    const paths = [...scalars.keys()];
    // In a tuple such as `[3, true]`, the term is assumed to come first.
    const termPath = findPathByName(paths, FIELD_NAMES.term) ?? shape.term ?? (paths[0] === "0" ? "0" : undefined);
    const term = termPath === undefined ? undefined : scalars.get(termPath);
    const request = this.requests.requestOf(call);
    const isOfLaterTerm = isInteger(term) && request !== undefined && term > request.term;
    return {
      term: isInteger(term) && term >= 0 ? term : undefined,
      isSuccess:
        verdictOf(scalars, isOfLaterTerm ? withoutNumericYes(shape) : shape) ??
        isVoteFor(candidateOf(request), scalars, shape) ??
        verdictFromIndex(scalars, shape, request),
      upTo: upToOf(scalars, shape),
    };
  }

  private scalarsOf(reply: JsonText): Scalars {
    let scalars = this.texts.get(reply);
    if (scalars === undefined) {
      scalars = scalarsIn(parseJson(reply));
      this.texts.set(reply, scalars);
    }
    return scalars;
  }
}

/**
 * Whether a reply names the candidate as the server that it voted for. Returns undefined if replies have no such field.
 */
function isVoteFor(candidate: NodeId | undefined, scalars: Scalars, { voted }: ReplyShape): boolean | undefined {
  if (voted === undefined || candidate === undefined) return undefined;
  return scalars.has(voted.path) ? scalars.get(voted.path) === candidate + voted.offset : undefined;
}

function candidateOf(request: RaftRequest | undefined): NodeId | undefined {
  return request?.kind === "vote" ? request.candidate : undefined;
}

/**
 * Finds the field that holds the candidate's ID in every reply that was certainly a yes, for at least two candidates.
 * A field that holds it in all replies may just be their address.
 */
function inferVotedField(replies: readonly ObservedReply[], term: string | undefined): ReplyShape["voted"] {
  const yesses = replies.filter(({ isYes, candidate }) => isYes === true && candidate !== undefined);
  for (const path of pathsIn(yesses)) {
    if (isTermAt(path, term)) continue;
    const offsets = new Set(yesses.map(({ scalars, candidate }) => (scalars.get(path) as number) - candidate!));
    const [offset] = offsets;
    const isSeveral = varies(yesses, ({ candidate }) => candidate);
    const isAddress = replies.every(({ scalars, candidate }) => scalars.get(path) === candidate! + offset);
    if (offsets.size === 1 && (offset === 0 || offset === 1) && isSeveral && !isAddress) return { path, offset };
  }
  return undefined;
}

function pathsIn(replies: readonly ObservedReply[]): string[] {
  return [...new Set(replies.flatMap(({ scalars }) => [...scalars.keys()]))];
}

function isTermAt(path: string, term: string | undefined): boolean {
  return path === term || findPathByName([path], FIELD_NAMES.term) !== undefined;
}

function findNonFlagPaths(replies: readonly ObservedReply[]): ReadonlySet<string> {
  const found = new Set<string>();
  for (const { scalars, isYes } of replies) {
    for (const [path, value] of scalars) {
      if (typeof value === "number" && value !== 1 && (value !== 0 || isYes === true)) found.add(path);
    }
  }
  return found;
}

function upToOf(scalars: Scalars, { upTo }: ReplyShape): number | undefined {
  const value = upTo && scalars.get(upTo.path);
  return upTo !== undefined && isInteger(value) ? value - upTo.offset : undefined;
}

/** Infers the verdict from the reported index: the request's last index means yes, and null means no. */
function verdictFromIndex(scalars: Scalars, shape: ReplyShape, request: RaftRequest | undefined): boolean | undefined {
  if (shape.upTo !== undefined && scalars.get(shape.upTo.path) === null) return false;
  const upTo = upToOf(scalars, shape);
  return upTo !== undefined && upTo === endOf(request) ? true : undefined;
}

/**
 * Finds the field that holds the request's last index when the reply is a yes, and usually something else when it is a
 * no.
 */
function inferLastIndexField(replies: readonly ObservedReply[], shape: ReplyShape): ReplyShape["upTo"] {
  const observed = replies
    .filter(({ end }) => end !== undefined)
    .map((each) => ({ ...each, isYes: verdictOf(each.scalars, shape) ?? each.isYes }));
  const yesses = observed.filter(({ isYes }) => isYes !== false);
  for (const path of pathsIn(yesses)) {
    if (isTermAt(path, shape.term)) continue;
    // Skip replies in which the field is null, because they mean that the request was rejected.
    const filled = yesses.filter(({ scalars }) => scalars.get(path) !== null);
    const differences = filled.map(({ scalars, end }) => (scalars.get(path) as number) - end!);
    const best = mostCommon(differences);
    if (best === undefined || !(best.value === 0 || best.value === 1) || best.share < MIN_SHARE) continue;
    const isSame = ({ scalars, end }: ObservedReply) => scalars.get(path) === end! + best.value;
    const isSeveral = varies(yesses.filter(isSame), ({ end }) => end);
    const noes = observed.filter(({ isYes }) => isYes === false);
    if (isSeveral && noes.filter(isSame).length <= noes.length / 2) return { path, offset: best.value };
  }
  return undefined;
}

/**
 * Returns a shape in which no number counts as a yes. A numeric field may be a backtracking hint, which keeps its
 * default value both on success and when a server in a later term rejects the request.
 */
function withoutNumericYes(shape: ReplyShape): ReplyShape {
  if (shape.verdict === undefined) return shape;
  const { path, values } = shape.verdict;
  const remaining = [...values].filter(([value, isYes]) => !isYes || !/^\d/.test(value));
  return { ...shape, verdict: { path, values: new Map(remaining) } };
}

/** Reads a flag with a usual name, or a value whose meaning the run proves. Any other reply is unreadable. */
function verdictOf(scalars: Scalars, { verdict, numbers }: ReplyShape): boolean | undefined {
  const named = findPathByName(
    [...scalars.keys()].filter((path) => {
      return FLAGS.includes(scalars.get(path)) && !REFUSAL_NAME.test(path) && numbers?.has(path) !== true;
    }),
    FIELD_NAMES.isSuccess,
  );
  if (named !== undefined) return Boolean(scalars.get(named));
  // A flag that is named like a no, such as `{ reject: false }`.
  const refusal = [...scalars].find(([path, value]) => typeof value === "boolean" && REFUSAL_NAME.test(path));
  const isOnlyFlag = [...scalars.values()].filter((value) => typeof value === "boolean").length === 1;
  if (verdict === undefined) return refusal && isOnlyFlag ? !refusal[1] : undefined;
  return verdict.values.get(JSON.stringify(scalars.get(verdict.path)));
}

/** Whether a verdict field that was learned from other replies also fits all of these replies. */
function verdictFits({ verdict }: ReplyShape, replies: readonly ObservedReply[]): boolean {
  return (
    verdict !== undefined &&
    replies.every(({ scalars }) => verdict.values.has(JSON.stringify(scalars.get(verdict.path))))
  );
}

/**
 * Infers the layout of the replies to one form of request. The term is the field that most often equals the replier's
 * real term. The verdict is the other field that best agrees with the proven verdicts.
 */
function inferShape(replies: readonly ObservedReply[]): ReplyShape {
  const paths = pathsIn(replies);
  const known = replies.filter((each) => each.term !== undefined);
  const shares = paths
    .filter((path) => !outrunsTerm(path, known))
    .map((path) => ({ path, count: known.filter((each) => each.scalars.get(path) === each.term).length }));
  const best = maxBy(shares, ({ count }) => count);
  const term = best !== undefined && best.count >= MIN_SHARE * known.length ? best.path : undefined;
  const verdictPaths = paths.filter(
    (path) => path !== term && !mayBeTerm(path, replies) && !mayBeServerId(path, replies),
  );
  const verdicts = verdictPaths
    .flatMap((path) => inferVerdictAt(path, replies) ?? [])
    // A string that never changes is the verdict only if no other field qualifies.
    .filter(
      ({ path, values }) =>
        values.size > 1 || typeof replies[0].scalars.get(path) !== "string" || verdictPaths.length === 1,
    )
    .filter(({ path, values }) => values.get("0") !== true || !mayBeDefault(path, verdictPaths, replies));
  // If several fields explain the verdicts equally well, choose the one that says yes least often.
  const [verdict] = verdicts.sort((a, b) => b.explained - a.explained || a.yesses - b.yesses);
  return { term, verdict, numbers: findNonFlagPaths(replies), voted: inferVotedField(replies, term) };
}

/**
 * Whether a field ever exceeds every term that its server knows, so that it can't be the term. This rules out an index,
 * which keeps pace with the term while each leader appends one entry.
 */
function outrunsTerm(path: string, known: readonly ObservedReply[]): boolean {
  return known.some(({ scalars, term, requestTerm }) => Number(scalars.get(path)) > Math.max(term!, requestTerm));
}

/**
 * Whether a 0 may only be the default value of a backtracking hint, which some refusals leave unset too. That is so if
 * a reply with the 0 differs in another field from all the replies that are proven to be a yes.
 */
function mayBeDefault(path: string, others: readonly string[], replies: readonly ObservedReply[]): boolean {
  const zeros = replies.filter(({ scalars, term = 0, requestTerm }) => scalars.get(path) === 0 && term <= requestTerm);
  const yesses = zeros.filter(({ isYes }) => isYes === true);
  return others.some((other) => {
    const valueOf = ({ scalars }: ObservedReply): unknown => scalars.get(other);
    return !varies(yesses, valueOf) && varies(zeros, valueOf);
  });
}

/** Terms 0 and 1 look like no and yes. A reply may hold the term that its server had before the request. */
function mayBeTerm(path: string, replies: readonly ObservedReply[]): boolean {
  return replies.every(({ scalars, termBefore }) => scalars.get(path) === termBefore);
}

/**
 * Whether a field may be the replying server's ID, which matters because IDs 0 and 1 look like no and yes. A field
 * qualifies if it is named like an ID, or if it is constant for each server but differs between servers.
 */
function mayBeServerId(path: string, replies: readonly ObservedReply[]): boolean {
  if (findPathByName([path], FIELD_NAMES.sender) !== undefined) return true;
  const pairs = replies.map(({ server, scalars }) => [server, scalars.get(path)] as const);
  return isId(pairs) && pairs.every(([, name]) => typeof name !== "boolean");
}

/**
 * A candidate for the verdict. `explained` counts the proven verdicts that it agrees with, and `yesses` counts the
 * replies that it reads as yes.
 */
type VerdictField = NonNullable<ReplyShape["verdict"]> & { explained: number; yesses: number };

/** Infers what the values at a path mean. Returns undefined if they don't distinguish yes from no. */
function inferVerdictAt(path: string, all: readonly ObservedReply[]): VerdictField | undefined {
  const repliesByValue = Map.groupBy(all, ({ scalars }) => JSON.stringify(scalars.get(path)) ?? "");
  if (repliesByValue.size > VALUES_MAX) return undefined;
  let explained = 0;
  const values = new Map<string, boolean>();
  for (const [value, replies] of repliesByValue) {
    const [yesCount, noCount] = [true, false].map((meaning) => replies.filter(({ isYes }) => isYes === meaning).length);
    explained += Math.max(yesCount, noCount);
    if (Math.max(yesCount, noCount) < MIN_SHARE * (yesCount + noCount)) return undefined;
    if (yesCount + noCount > 0) values.set(value, yesCount > noCount);
  }
  if (![...values.values()].includes(true)) return undefined;
  const isOfFlags = all.every(({ scalars }) => FLAGS.includes(scalars.get(path)));
  // Numbers other than 0 and 1 are indices or terms, which may correlate with the verdict by chance.
  if (!isOfFlags && [...repliesByValue.keys()].some((value) => /^-?\d/.test(value))) return undefined;
  // If the value is 0 only in replies to requests that end at index 0, the field may be an index rather than a flag.
  const mayBeIndex = repliesByValue.has("0") && all.every(({ scalars, end }) => scalars.get(path) !== 0 || end === 0);
  // If a flag has two values, one means yes and the other no. A string field may have a third value that we haven't
  // seen yet.
  const isBinary = repliesByValue.size === 2 && isOfFlags && !mayBeIndex;
  const noes = [...repliesByValue.keys()].filter(
    (value) => !values.has(value) && (isBinary || REFUSAL_WORD.test(value)),
  );
  for (const value of noes) values.set(value, false);
  const hasValueForNo = [...values.values()].includes(false);
  // If no value is known to mean no, accept only words and `true`. A number that is always 1 could be anything.
  if (!hasValueForNo && ![...repliesByValue.keys()].every((value) => value.startsWith('"') || value === "true"))
    return undefined;
  const yesses = sumBy([...repliesByValue], ([value, { length }]) => (values.get(value) === true ? length : 0));
  return { path, values, explained, yesses };
}
