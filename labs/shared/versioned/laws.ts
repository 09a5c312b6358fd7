/** The laws of every versioned store: single, replicated or sharded. */
import type { LawFinding } from "raftlab/kit";
import { fieldsOf, lawOnHistory, lawOnMessages, show, showResult } from "./history";
import type { Call, Fields, History, Line, Operation } from "./history";
import { Register, type Objection } from "./register";
import { Restores } from "./restores";

/** Where a key lives: a sentence for a failure, and the lines that tell how it got there. */
export type Whereabouts = (history: History, key: string) => { sentence: string; lines: readonly Line[] };

const NOWHERE: Whereabouts = () => ({ sentence: "", lines: [] });

/** The fields of the requests to one method, each with its type, and the statuses of its replies. */
export interface Form {
  args: Readonly<Record<string, (value: unknown) => boolean>>;
  /** For each status, the other fields. */
  replies: Readonly<Record<string, Form["args"]>>;
}

export const isText = (value: unknown): boolean => typeof value === "string";
export const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;

/** Returns the forms of a server's get and put. @param refusals its further statuses, such as `ErrWrongLeader` */
export function formsOf(server: string, ...refusals: string[]): Record<string, Form> {
  const errors = Object.fromEntries(["ErrNoKey", ...refusals].map((status) => [status, {}]));
  return {
    [`${server}.get`]: { args: { key: isText }, replies: { OK: { value: isText, version: isCount }, ...errors } },
    [`${server}.put`]: {
      args: { key: isText, value: isText, version: isCount },
      replies: { OK: {}, ErrVersion: {}, ...errors },
    },
  };
}

/** The other laws read these messages, so this one must come before them. */
export function messagesKeepTheirForm(forms: Readonly<Record<string, Form>>): ReturnType<typeof lawOnHistory> {
  const wrongIn = (fields: Fields, form: Form["args"]): string | undefined =>
    Object.keys(form).find((name) => !form[name](fields[name]));
  return lawOnMessages("Messages have the form of the handout", ({ run }) => ({
    sent({ client, method, args }) {
      const wrong = Object.hasOwn(forms, method) ? wrongIn(args, forms[method].args) : undefined;
      if (wrong === undefined) return undefined;
      return { what: `${run.nameOf(client)} calls ${method} without a valid ${wrong}.`, got: show(args, 200) };
    },
    answered({ method }, { server, reply }) {
      if (!Object.hasOwn(forms, method)) return undefined;
      const { replies } = forms[method];
      const status = Object.keys(replies).find((each) => each === reply.status);
      const wrong = status === undefined ? "status" : wrongIn(reply, replies[status]);
      if (wrong === undefined) return undefined;
      const expected = status === undefined ? `one of ${Object.keys(replies).join(", ")}` : "";
      return {
        what: `${run.nameOf(server)} answers ${method} without a valid ${wrong}.`,
        expected,
        got: show(reply, 200),
      };
    },
  }));
}

function isOnKey({ op }: Operation): boolean {
  return op === "get" || op === "put";
}

/** Whether a result has the form of its operation. Another law reports those that don't. */
function isWellFormed({ op, result }: Operation): boolean {
  const { status, version } = fieldsOf(result);
  return op === "put" || status === "ErrNoKey" || (status === "OK" && isCount(version));
}

/** Linearizability with versions, with ErrVersion and ErrNoKey as promises, and with ErrMaybe. */
export function versionsAreLinearizable(whereabouts = NOWHERE): ReturnType<typeof lawOnHistory> {
  return lawOnHistory("Each key has one history of versions", (history) => {
    const registers = new Map<unknown, Register>();
    // Another kind of operation, such as an acquire, may write its argument with puts that this law doesn't see.
    const foreign = new Set<unknown>();
    const restores = new Restores(history.run);
    return {
      ...restores.watcher,
      began(operation) {
        if (!isOnKey(operation)) return void foreign.add(operation.args[0]);
        const [key] = operation.args;
        if (!registers.has(key)) registers.set(key, new Register());
        return void registers.get(key)!.begin(operation);
      },
      ended(operation) {
        if (foreign.has(operation.args[0])) return undefined;
        const register = isOnKey(operation) && isWellFormed(operation) ? registers.get(operation.args[0]) : undefined;
        const objection = register?.end(operation);
        if (objection === undefined) return undefined;
        const { sentence, lines } = whereabouts(history, operation.args[0] as string);
        const restore = restoreBehind(objection, operation, restores);
        const earlier = register!.operations.filter((each) => each !== operation && each.ended !== undefined);
        const context = objection.witnesses.some((each) => each !== operation) ? [] : earlier.slice(-1);
        const kept = [operation, ...objection.witnesses, ...context].flatMap((each) => linesOf(each, history));
        return {
          what: `${history.tell(operation)} ${objection.what}${sentence}`,
          expected: objection.expected,
          got: showResult(operation.result),
          ...history.evidence(lines, restore === undefined ? kept : [...kept, restore]),
        };
      },
    };
  });
}

/** Returns the restore of the server that answered, if it came after the write that is lost. */
function restoreBehind({ isLost, witnesses }: Objection, { calls }: Operation, restores: Restores): Line | undefined {
  return isLost && restores.since(witnesses[0].began.n, calls.at(-1)?.answers.at(-1)?.server);
}

/** Tells an operation by the attempts that worked or ended like the last one. Its own result follows if that says something else. */
function linesOf(operation: Operation, history: History): Line[] {
  const attempts = attemptsOf(operation);
  const last = attempts.at(-1);
  const told = attempts.filter(({ answers }) =>
    [last!.answers[0]?.reply.status, "OK"].includes(answers[0]?.reply.status),
  );
  const isPassedOn = last?.isReturned && showResult(last.answers[0].reply) === showResult(operation.result);
  return [...history.linesOfCalls(told), ...(isPassedOn ? [] : [history.lineOf(operation)])];
}

/** Returns the calls in which a clerk has passed an operation on. */
function attemptsOf({ op, args: [key], calls }: Operation, server?: string): Call[] {
  const isNamed = (method: string): boolean =>
    server === undefined ? method.endsWith(`.${op}`) : method === `${server}.${op}`;
  return calls.filter(({ method, args }) => isNamed(method) && args.key === key);
}

/** A clerk reports what a server told it. It says ErrMaybe only with a reason, and never hides a write. */
export function clerksReportTheReply(server: string, whereabouts = NOWHERE): ReturnType<typeof lawOnHistory> {
  return lawOnHistory("A clerk reports what a server has answered", (history) => ({
    ended(operation) {
      const attempts = isOnKey(operation) ? attemptsOf(operation, server) : undefined;
      const judge = history.run.hasOwnMessages ? objectionToOwnReport : objectionToReport;
      const objection = attempts && judge(operation, attempts);
      if (objection === undefined) return undefined;
      const { sentence, lines } = whereabouts(history, operation.args[0] as string);
      const kept = [...history.linesOfCalls(attempts!), history.lineOf(operation)];
      const what = `${history.tell(operation)} returned ${showResult(operation.result)}, but ${objection.what}${sentence}`;
      return { ...objection, what, ...history.evidence(lines, kept) };
    },
  }));
}

function objectionToReport({ op, args, result }: Operation, attempts: readonly Call[]): LawFinding | undefined {
  const replies = attempts
    .filter(({ isReturned }) => isReturned)
    .flatMap(({ answers }) => answers.map(({ reply }) => reply));
  const heard = (status: unknown): boolean => replies.some((reply) => reply.status === status);
  const { status: returned = result } = fieldsOf(result);
  if (returned === "ErrWrongLeader" || returned === "ErrWrongGroup")
    return { what: "that is a refusal, and no result.", expected: "another attempt" };
  if (op === "get") {
    const { status, value, version } = fieldsOf(result);
    const isSame = (reply: Fields): boolean =>
      reply.status === "OK" && reply.value === value && reply.version === version;
    if (status === "OK" ? replies.some(isSame) : status === "ErrNoKey" && heard(status)) return undefined;
    return { what: "no server had given that result.", expected: "a server's OK or ErrNoKey" };
  }
  if (attempts.some(({ args: { value, version } }) => value !== args[1] || version !== args[2]))
    return { what: "it had sent another value or another version." };
  if (result === "ErrMaybe") return objectionToMaybe(attempts, heard("ErrVersion") || heard("ErrNoKey"));
  if (!["OK", "ErrVersion", "ErrNoKey"].includes(result as string) || !heard(result))
    return { what: "no server had given that result.", expected: "a server's OK, ErrNoKey or ErrVersion" };
  if (result === "OK" || !attempts.some(({ answers }) => answers.some(({ reply }) => reply.status === "OK")))
    return undefined;
  return { what: "one of its attempts had done the write.", expected: "ErrMaybe" };
}

/** The results that an application may get, by operation. */
const RESULTS: Readonly<Record<string, readonly unknown[]>> = {
  get: ["OK", "ErrNoKey"],
  put: ["OK", "ErrNoKey", "ErrVersion", "ErrMaybe"],
};

/**
 * A clerk with messages of its own may rewrite values, and may ask in ways that no law can read. So this objects only to a result
 * that doesn't exist, and to an ErrMaybe for which the put's readable attempts leave no reason.
 */
function objectionToOwnReport(operation: Operation, attempts: readonly Call[]): LawFinding | undefined {
  const { op, result, calls } = operation;
  const { status = result } = fieldsOf(result);
  if (!RESULTS[op].includes(status))
    return { what: "that is no result for an application.", expected: `one of ${RESULTS[op].join(", ")}` };
  const isQuery = ({ method }: Call): boolean => method.endsWith(".get");
  const [only] = attempts;
  const isAlone = attempts.length === 1 && calls.every((call) => call === only || isQuery(call));
  const isRefused =
    isAlone && only.isReturned && ["ErrVersion", "ErrNoKey"].includes(only.answers[0].reply.status as string);
  return result === "ErrMaybe" && isRefused ? objectionToMaybe(attempts, true) : undefined;
}

function objectionToMaybe(attempts: readonly Call[], wasRefused: boolean): LawFinding | undefined {
  if (!wasRefused)
    return {
      what: "no server had refused it.",
      expected: "more attempts, or a server's result",
    };
  if (attempts.length > 1) return undefined;
  return {
    what: "its only attempt was refused, so it surely did nothing.",
    expected: showResult(attempts[0].answers[0].reply),
  };
}
