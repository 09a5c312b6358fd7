/**
 * The operations and laws of a lock.
 *
 * A provided client calls the lock, so the tester sees both ends of each hold without a second key.
 */
import { lawOnHistory, lawOnMessages, show, type Operation } from "../versioned/history";

const NAMED = { takes: { name: "string" }, isWrite: true };

export const LOCK_OPERATIONS = { acquire: NAMED, release: NAMED };

const isOnLock = ({ op }: Operation): boolean => Object.hasOwn(LOCK_OPERATIONS, op);

/** A client holds a lock from the time its acquire returns until it calls release. */
export const oneHolder = lawOnHistory(
  "A lock has one holder",
  (history) => {
    const holders = new Map<unknown, Operation>();
    return {
      began: ({ op, args }) => {
        if (op === "release") holders.delete(args[0]);
      },
      ended(operation) {
        if (operation.op !== "acquire") return undefined;
        const [name] = operation.args;
        const holder = holders.get(name);
        if (holder === undefined) {
          holders.set(name, operation);
          return;
        }
        const { nameOf } = history.run;
        const puts = history.sent.filter((call) => call.method.endsWith(".put") && call.operation?.args[0] === name);
        const claims = [holder, operation].flatMap((each) => {
          const own = puts.filter((call) => call.operation === each);
          return [...history.linesOfCalls(own).slice(-2), history.lineOf(each)];
        });
        const accepted = puts.filter(({ answers }) => answers[0]?.reply.status === "OK");
        const between = accepted
          .filter(({ answers }) => answers[0].n > claims[0].n)
          .map((call) => history.lineOfCall(call));
        return {
          what: `${history.tell(operation)} returned while ${nameOf(holder.client)} held that lock.`,
          servers: [holder.client, operation.client],
          expected: `acquire waits until ${nameOf(holder.client)} calls release`,
          got: "two holders",
          ...history.evidence(between, claims),
        };
      },
    };
  },
  { kind: "wrong result" },
);

/** Checks that a lock calls only get and put, because the store knows nothing about locks. */
export function onlyGetAndPut(server: string): ReturnType<typeof lawOnHistory> {
  return lawOnMessages(
    "A lock uses only get and put",
    (history) => ({
      sent({ operation, method }) {
        if (operation === undefined || !isOnLock(operation) || [`${server}.get`, `${server}.put`].includes(method))
          return undefined;
        const what = `${history.tell(operation)} called a method other than get and put.`;
        return { what, expected: `${server}.get or ${server}.put`, got: show(method, 60) };
      },
    }),
    { kind: "wrong result" },
  );
}
