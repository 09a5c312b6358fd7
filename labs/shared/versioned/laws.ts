/** The laws of every versioned store: single-server, replicated or sharded. */
import type { LawFinding } from "raftlab/kit";
import { fieldsOf, lawOnHistory, lawOnMessages, show, showResult } from "./history";
import type { Call, Fields, History, Line, Operation } from "./history";
import { Register, type Contradiction } from "./register";
import { Restores } from "./restores";

/**
 * Describes which group holds a key: a sentence for the failure report, and evidence lines that show how the key got
 * there.
 */
export type KeyLocator = (history: History, key: string) => { sentence: string; lines: readonly Line[] };

const NOWHERE: KeyLocator = () => ({ sentence: "", lines: [] });

/** The message format of one method: a type check for each argument, and the possible replies. */
export interface Form {
  args: Readonly<Record<string, (value: unknown) => boolean>>;
  /** For each possible status, the type checks for the reply's other fields. */
  replies: Readonly<Record<string, Form["args"]>>;
}

export const isText = (value: unknown): boolean => typeof value === "string";
export const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;

/**
 * Returns the message formats of a server's get and put.
 *
 * @param refusals any additional statuses, such as `ErrWrongLeader`
 */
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

/** Checks the message formats. The other laws parse these messages, so this law must come first. */
export function messagesKeepTheirForm(forms: Readonly<Record<string, Form>>): ReturnType<typeof lawOnHistory> {
  const wrongIn = (fields: Fields, form: Form["args"]): string | undefined =>
    Object.keys(form).find((name) => !form[name](fields[name]));
  return lawOnMessages(
    "Messages have the format that the handout specifies",
    ({ run }) => ({
      sent({ client, method, args }) {
        const wrong = Object.hasOwn(forms, method) ? wrongIn(args, forms[method].args) : undefined;
        if (wrong === undefined) return undefined;
        return {
          what: `${run.nameOf(client)} called ${method}, but the argument "${wrong}" is missing or invalid.`,
          got: show(args, 200),
        };
      },
      answered({ method }, { server, reply }) {
        if (!Object.hasOwn(forms, method)) return undefined;
        const { replies } = forms[method];
        const status = Object.keys(replies).find((each) => each === reply.status);
        const wrong = status === undefined ? "status" : wrongIn(reply, replies[status]);
        if (wrong === undefined) return undefined;
        const expected = status === undefined ? `one of ${Object.keys(replies).join(", ")}` : "";
        return {
          what: `${run.nameOf(server)} replied to ${method}, but the field "${wrong}" is missing or invalid.`,
          expected,
          got: show(reply, 200),
        };
      },
    }),
    { id: "messages-have-the-form-of-the-handout", kind: "wrong result" },
  );
}

function isOnKey({ op }: Operation): boolean {
  return op === "get" || op === "put";
}

/** Whether an operation's result has the right shape. `clerksReportTheReply` reports the malformed ones. */
function isWellFormed({ op, result }: Operation): boolean {
  const { status, version } = fieldsOf(result);
  return op === "put" || status === "ErrNoKey" || (status === "OK" && isCount(version));
}

/**
 * Checks linearizability with versions. A put had no effect if it returns ErrVersion, or ErrNoKey without a retry.
 *
 * It checks each result as it returns. In a search for a linearization, each ErrMaybe would stay open for the rest of
 * the run.
 */
export function versionsAreLinearizable(locateKey = NOWHERE): ReturnType<typeof lawOnHistory> {
  return lawOnHistory(
    "Each key has one history of versions",
    (history) => {
      const registers = new Map<unknown, Register>();
      // Keys to skip, because another kind of operation, such as an acquire, may write them with puts that this law
      // doesn't see.
      const foreign = new Set<unknown>();
      const restores = new Restores(history.run);
      return {
        ...restores.watcher,
        began(operation) {
          if (!isOnKey(operation)) {
            foreign.add(operation.args[0]);
            return;
          }
          const [key] = operation.args;
          if (!registers.has(key)) registers.set(key, new Register());
          registers.get(key)!.begin(operation);
          return;
        },
        ended(operation) {
          if (foreign.has(operation.args[0])) return undefined;
          const register = isOnKey(operation) && isWellFormed(operation) ? registers.get(operation.args[0]) : undefined;
          const contradiction = register?.end(operation);
          if (contradiction === undefined) return undefined;
          const { sentence, lines } = locateKey(history, operation.args[0] as string);
          const restore = restoreBehind(contradiction, operation, restores);
          const earlier = register!.operations.filter((each) => each !== operation && each.ended !== undefined);
          const context = contradiction.witnesses.some((each) => each !== operation) ? [] : earlier.slice(-1);
          const cited = [operation, ...contradiction.witnesses, ...context];
          const requiredLines = cited.flatMap((each) => linesOf(each, history));
          const tries = cited.flatMap((each) => history.linesOfCalls(uncertainAttempts(each)));
          return {
            what: `${history.tell(operation)} ${contradiction.what}${sentence}`,
            expected: contradiction.expected,
            got: showResult(operation.result),
            ...history.evidence(
              [...lines, ...tries],
              restore === undefined ? requiredLines : [...requiredLines, restore],
            ),
          };
        },
      };
    },
    { kind: "wrong result" },
  );
}

/** If a write was lost, returns the evidence line for the replying server's last snapshot restore since that write. */
function restoreBehind(
  { isLost, witnesses }: Contradiction,
  { calls }: Operation,
  restores: Restores,
): Line | undefined {
  return isLost && restores.since(witnesses[0].began.n, calls.at(-1)?.answers.at(-1)?.server);
}

/**
 * Returns evidence lines for an operation's attempts, keeping only those that got OK or the same status as the last
 * one. Adds a line for the operation's result if that differs from the last reply.
 */
function linesOf(operation: Operation, history: History): Line[] {
  const attempts = attemptsOf(operation);
  const last = attempts.at(-1);
  const relevant = attempts.filter(({ answers }) =>
    [last!.answers[0]?.reply.status, "OK"].includes(answers[0]?.reply.status),
  );
  const isPassedOn = last?.isReturned && showResult(last.answers[0].reply) === showResult(operation.result);
  return [...history.linesOfCalls(relevant), ...(isPassedOn ? [] : [history.lineOf(operation)])];
}

/** If no attempt of a put got OK, any of them may have taken effect, even one that a deposed leader refused. */
function uncertainAttempts(operation: Operation): Call[] {
  const attempts = operation.op === "put" ? attemptsOf(operation) : [];
  return attempts.some(({ answers }) => answers[0]?.reply.status === "OK") ? [] : attempts;
}

/** Returns the requests that a clerk sent to perform an operation. */
function attemptsOf({ op, args: [key], calls }: Operation, server?: string): Call[] {
  const isNamed = (method: string): boolean =>
    server === undefined ? method.endsWith(`.${op}`) : method === `${server}.${op}`;
  return calls.filter(({ method, args }) => isNamed(method) && args.key === key);
}

/**
 * Checks that a clerk returns what a server replied. It may return ErrMaybe only when justified, and must never report
 * ErrVersion for a write that took effect.
 */
export function clerksReportTheReply(server: string, locateKey = NOWHERE): ReturnType<typeof lawOnHistory> {
  return lawOnHistory(
    "A clerk's result matches the servers' replies",
    (history) => ({
      ended(operation) {
        const attempts = isOnKey(operation) ? attemptsOf(operation, server) : undefined;
        const judge = history.run.hasOwnMessages ? contradictionToOwnReport : contradictionToReport;
        const contradiction = attempts && judge(operation, attempts);
        if (contradiction === undefined) return undefined;
        const { sentence, lines } = locateKey(history, operation.args[0] as string);
        const requiredLines = [...history.linesOfCalls(attempts!), history.lineOf(operation)];
        const what = `${history.tell(operation)} returned ${showResult(operation.result)}, but ${contradiction.what}${sentence}`;
        return { ...contradiction, what, ...history.evidence(lines, requiredLines) };
      },
    }),
    { id: "a-clerk-reports-what-a-server-has-answered", kind: "wrong result" },
  );
}

function contradictionToReport({ op, args, result }: Operation, attempts: readonly Call[]): LawFinding | undefined {
  const replies = attempts
    .filter(({ isReturned }) => isReturned)
    .flatMap(({ answers }) => answers.map(({ reply }) => reply));
  const heard = (status: unknown): boolean => replies.some((reply) => reply.status === status);
  const { status: returned = result } = fieldsOf(result);
  if (returned === "ErrWrongLeader" || returned === "ErrWrongGroup")
    return { what: "a clerk must not pass that error on to its caller.", expected: "a retry" };
  if (op === "get") {
    const { status, value, version } = fieldsOf(result);
    const isSame = (reply: Fields): boolean =>
      reply.status === "OK" && reply.value === value && reply.version === version;
    if (status === "OK" ? replies.some(isSame) : status === "ErrNoKey" && heard(status)) return undefined;
    return { what: "no server had returned that result.", expected: "a server's OK or ErrNoKey" };
  }
  if (attempts.some(({ args: { value, version } }) => value !== args[1] || version !== args[2]))
    return { what: "the clerk had sent a different value or version." };
  if (result === "ErrMaybe") return contradictionToMaybe(attempts, heard("ErrVersion") || heard("ErrNoKey"));
  if (!["OK", "ErrVersion", "ErrNoKey"].includes(result as string) || !heard(result))
    return { what: "no server had returned that result.", expected: "a server's OK, ErrNoKey or ErrVersion" };
  if (result !== "ErrVersion" || !attempts.some(({ answers }) => answers.some(({ reply }) => reply.status === "OK")))
    return undefined;
  return { what: "one of its attempts had succeeded.", expected: "ErrMaybe" };
}

/** The results that a clerk may return, by operation. */
const RESULTS: Readonly<Record<string, readonly unknown[]>> = {
  get: ["OK", "ErrNoKey"],
  put: ["OK", "ErrNoKey", "ErrVersion", "ErrMaybe"],
};

/**
 * Checks a clerk that has its own message formats. Such a clerk may rewrite values, and may send requests that no law
 * can parse. So only two things are rejected: an invalid result, and ErrMaybe for a put whose only attempt was clearly
 * refused.
 */
function contradictionToOwnReport(operation: Operation, attempts: readonly Call[]): LawFinding | undefined {
  const { op, result, calls } = operation;
  const { status = result } = fieldsOf(result);
  if (!RESULTS[op].includes(status))
    return { what: "a clerk must never return that result.", expected: `one of ${RESULTS[op].join(", ")}` };
  const isQuery = ({ method }: Call): boolean => method.endsWith(".get");
  const [only] = attempts;
  const isAlone = attempts.length === 1 && calls.every((call) => call === only || isQuery(call));
  const isRefused =
    isAlone && only.isReturned && ["ErrVersion", "ErrNoKey"].includes(only.answers[0].reply.status as string);
  return result === "ErrMaybe" && isRefused ? contradictionToMaybe(attempts, true) : undefined;
}

function contradictionToMaybe(attempts: readonly Call[], wasRefused: boolean): LawFinding | undefined {
  if (!wasRefused && attempts.some(({ isReturned, answers }) => isReturned && answers[0].reply.status === "OK"))
    return { what: "a server had replied OK.", expected: "OK" };
  if (!wasRefused)
    return {
      what: "no server had rejected the put.",
      expected: "more retries, or a server's result",
    };
  if (attempts.length > 1) return undefined;
  return {
    what: "its only attempt was rejected, so the put certainly had no effect.",
    expected: showResult(attempts[0].answers[0].reply),
  };
}
