/** What a lock can be asked, and its laws. */
import { lawOnHistory, show, type Call, type History, type Line, type Operation } from "../versioned/history";

const NAMED = { takes: { name: "string" }, isWrite: true };

export const LOCK_OPERATIONS = { acquire: NAMED, release: NAMED };

export const isOnLock = ({ op }: Operation): boolean => Object.hasOwn(LOCK_OPERATIONS, op);

/** The likely cause of an acquire or a release that never returns. */
export const STUCK_LOCK =
  "a client doesn't see that its own put has worked after ErrMaybe, a release leaves the lock taken, or two names share a key.";

/** A reader must see whether two owners are equal, so a UUID with a prefix is shown whole. */
const VALUE_MAX = 60;

function lineOfPut(history: History, call: Call): Line {
  const line = history.lineOfCall(call);
  const put = `${show(call.args.value, VALUE_MAX)} for version ${show(call.args.version)}`;
  return { ...line, text: `${line.text} (${put}${call.operation?.op === "release" ? ", in a release" : ""})` };
}

/** A client holds a lock from the return of its acquire to the call of its release. */
export const oneHolder = lawOnHistory(
  "A lock has one holder",
  "a client takes ErrMaybe for a yes, two clients write the same value, or a release is repeated with a newer version.",
  (history) => {
    const holders = new Map<unknown, Operation>();
    return {
      began: ({ op, args }) => void (op === "release" && holders.delete(args[0])),
      ended(operation) {
        if (operation.op !== "acquire") return undefined;
        const [name] = operation.args;
        const holder = holders.get(name);
        if (holder === undefined) return void holders.set(name, operation);
        const { nameOf } = history.run;
        const puts = history.sent.filter((call) => call.method.endsWith(".put") && call.operation?.args[0] === name);
        const lines = puts.slice(-6).map((call) => lineOfPut(history, call));
        const claims = [holder, operation].flatMap((each) => puts.filter((call) => call.operation === each).slice(-2));
        const acquires = [holder, operation].map((each) => ({ ...each.ended!, text: `${history.tell(each)} returns` }));
        return {
          what: `${history.tell(operation)} returns while ${nameOf(holder.client)} holds that lock.`,
          servers: [holder.client, operation.client],
          expected: `it waits until ${nameOf(holder.client)} calls release`,
          got: "two holders",
          ...history.evidence(lines, [...claims.map((call) => lineOfPut(history, call)), ...acquires]),
        };
      },
    };
  },
);

/** The store knows nothing of locks. */
export function onlyGetAndPut(server: string): ReturnType<typeof lawOnHistory> {
  const often = "the lock has a handler of its own in the server.";
  return lawOnHistory("A lock uses only get and put", often, (history) => ({
    sent({ operation, method }) {
      if (operation === undefined || !isOnLock(operation) || [`${server}.get`, `${server}.put`].includes(method))
        return undefined;
      const what = `${history.tell(operation)} calls another method than get and put.`;
      return { what, expected: `${server}.get or ${server}.put`, got: show(method, 60) };
    },
  }));
}
