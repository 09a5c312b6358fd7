/** Explains why a history can't be checked when no model supports its operations. */

/** The operations of Jepsen's other workloads. */
const OTHER_SUBJECTS: Readonly<Record<string, readonly string[]>> = {
  locks: ["acquire", "release", "lock", "unlock"],
  queues: ["enqueue", "dequeue", "drain"],
  "sets or counters": ["add", "remove", "inc", "dec", "increment", "decrement"],
  transactions: ["txn", "transfer"],
};

/** Returns what an operation works on, such as `locks`, or undefined if it isn't known. */
export function otherSubjectOf(f: string | undefined): string | undefined {
  return Object.keys(OTHER_SUBJECTS).find((subject) => OTHER_SUBJECTS[subject].some((name) => name === f));
}

/** Returns the error message, which completes a sentence that starts with "line 7". */
export function noModelFor(f: string): string {
  const subject = otherSubjectOf(f);
  const lack = subject === undefined ? "no model has that operation" : `there is no model for ${subject}`;
  return `calls ${f}, but ${lack}. The models are key-value (get, put, append) and register (read, write, cas)`;
}
