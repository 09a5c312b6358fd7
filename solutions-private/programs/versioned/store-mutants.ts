/** Mutants for Labs 1A and 1B. Those with a `source` reproduce a published bug. */
import type { Change, Mutant } from "../change";
import { COMMITS, inFile, NOTES, wrong } from "./program";

const table = (find: string, replace: string): Change => inFile("table.ts", find, replace);
const clerk = (find: string, replace: string): Change => inFile("clerk.ts", find, replace);
const lock = (find: string, replace: string): Change => inFile("lock.ts", find, replace);

const NO_KEY = `if (row === undefined && version !== 0) return { status: "ErrNoKey" };`;
const DOUBT = `if (reply?.status === "ErrVersion" && isRetry) return "ErrMaybe";`;

const ofStores: Mutant[] = [
  wrong({
    name: "every-refusal-is-a-doubt",
    lab: "1a",
    source: `${NOTES}, L2-001`,
    sin: "The clerk returns ErrMaybe for every rejected version, even on the first attempt.",
    changes: [clerk(" && isRetry", "")],
  }),
  wrong({
    name: "no-refusal-is-a-doubt",
    lab: "1a",
    sin: "The clerk returns ErrVersion instead of ErrMaybe when a retry is rejected.",
    changes: [clerk(DOUBT, "")],
  }),
  wrong({
    name: "every-retry-is-a-doubt",
    lab: "1a",
    sin: "The clerk returns ErrMaybe after every retry, regardless of the server's reply.",
    changes: [clerk(`reply?.status === "ErrVersion"`, "reply !== undefined")],
  }),
  wrong({
    name: "refused-retry-is-a-success",
    lab: "1a",
    sin: "When a retry is rejected, the clerk assumes that the first attempt succeeded.",
    changes: [clerk(`return "ErrMaybe"`, `return "OK"`)],
  }),
  wrong({
    name: "doubt-outlasts-its-put",
    lab: "1a",
    sin: "Once it has retried any put, the clerk returns ErrMaybe for all later version mismatches.",
    changes: [
      clerk("  async get(", "  private hasRetried = false;\n\n  async get("),
      clerk(DOUBT, `this.hasRetried ||= isRetry;\n${DOUBT.replace("isRetry", "this.hasRetried")}`),
    ],
  }),
  wrong({
    name: "put-again-with-a-new-version",
    lab: "1a",
    source: `${NOTES}, L4-004`,
    sin: "After a rejected retry, the clerk reads the new version and puts again, so a write can happen twice.",
    changes: [
      clerk(
        `return "ErrMaybe";`,
        `return this.put(key, value, ((await this.get(key)) as { version: number }).version);`,
      ),
    ],
  }),
  wrong({
    name: "get-gives-up",
    lab: "1a",
    sin: "A get returns ErrNoKey after a hundred calls without a reply.",
    changes: [
      clerk("for (;;) {", `for (let calls = 0; ; calls++) {\nif (calls === 100) return { status: "ErrNoKey" };`),
    ],
  }),
  wrong({
    name: "any-version-creates",
    lab: "1a",
    sin: "A put creates a missing key, whatever its version.",
    changes: [table(NO_KEY, "")],
  }),
  wrong({
    name: "missing-key-is-a-wrong-version",
    lab: "1a",
    sin: "A put to a missing key returns ErrVersion instead of ErrNoKey.",
    changes: [table(NO_KEY, NO_KEY.replace("ErrNoKey", "ErrVersion"))],
  }),
  wrong({
    name: "higher-versions-pass",
    lab: "1a",
    sin: "The store refuses only versions that are too low.",
    changes: [table("version !== row.version", "version < row.version")],
  }),
  wrong({
    name: "empty-value-is-missing",
    lab: "1a",
    sin: "A get treats an empty value as a missing key.",
    changes: [table("return row === undefined ?", "return !row?.value ?")],
  }),
  wrong({
    name: "store-recognizes-retries",
    lab: "1a",
    sin: "The store remembers every put that it has accepted, and returns OK for a retry.",
    changes: [
      inFile("store.ts", "  get(args", "  private readonly accepted = new Set<string>();\n\n  get(args"),
      inFile(
        "store.ts",
        "return this.table.put(args);",
        `if (this.accepted.has(JSON.stringify(args))) return { status: "OK" };
        const reply = this.table.put(args);
        if (reply.status === "OK") this.accepted.add(JSON.stringify(args));
        return reply;`,
      ),
    ],
  }),
];

const ID = "private readonly id = crypto.randomUUID();";
const MINE = "if (value === this.id) return;";
const TRY = "if (value === FREE) await this.clerk.put(this.name, this.id, version);\n      else await sleep(LOOK_MS);";
const RELEASE = "await this.clerk.put(this.name, FREE, this.heldVersion);";

/** Makes the lock trust the result of its put instead of reading again. */
function trusting(...results: string[]): Change[] {
  const put = "await this.clerk.put(this.name, this.id, version)";
  const attempt = `this.heldVersion++;\nif (value === FREE && ${JSON.stringify(results)}.includes(${put})) return;`;
  return [lock(MINE, ""), lock(TRY, `${attempt}\nawait sleep(LOOK_MS);`)];
}

const ofLocks: Mutant[] = [
  wrong({
    name: "lock-without-an-owner",
    lab: "1b",
    source: `${COMMITS}, 3eb1c80`,
    sin: 'The key holds only "locked", so after ErrMaybe a client assumes that it owns the lock.',
    changes: [lock(ID, `private readonly id = "locked";`), ...trusting("OK", "ErrMaybe")],
  }),
  wrong({
    name: "lock-waits-for-itself",
    lab: "1b",
    source: `${NOTES}, lock.go at 9723afd`,
    sin: "An acquire continues only after OK, so after ErrMaybe it waits forever for a lock that it already holds.",
    changes: trusting("OK"),
  }),
  wrong({
    name: "owner-is-the-time",
    lab: "1b",
    sin: "A client's ID is the time at which its lock object was created.",
    changes: [lock(ID, "private readonly id = String(Date.now());")],
  }),
  wrong({
    name: "release-until-ok",
    lab: "1b",
    sin: "A release rereads the version and retries until it gets OK, so it can free the next holder's lock.",
    changes: [lock(RELEASE, `while ((await this.clerk.put(this.name, FREE, (await this.read()).version)) !== "OK");`)],
  }),
  wrong({
    name: "release-with-the-first-version",
    lab: "1b",
    sin: "A release always puts with version 1.",
    changes: [lock("FREE, this.heldVersion", "FREE, 1")],
  }),
  wrong({
    name: "one-key-for-all-locks",
    lab: "1b",
    sin: "All locks use the same key.",
    changes: [
      lock("private readonly name: string,\n  ) {}", `private readonly name: string,\n  ) {\nthis.name = "lock";\n}`),
    ],
  }),
  wrong({
    name: "lock-with-a-lease",
    lab: "1b",
    sin: "A client steals the lock after it has waited for 10 s.",
    changes: [
      lock("for (;;) {", "for (const sinceMs = Date.now(); ; ) {"),
      lock("if (value === FREE)", "if (value === FREE || Date.now() > sinceMs + 10_000)"),
    ],
  }),
  wrong({
    name: "lock-with-its-own-handler",
    lab: "1b",
    sin: "A release calls a special unlock handler in the store, instead of using get and put.",
    changes: [
      inFile("store.ts", "  get(args", "  unlock(args: PutArgs): PutReply {\nreturn this.put(args);\n}\n\n  get(args"),
      lock(
        RELEASE,
        `const [store] = (this.clerk as unknown as { servers: import("raftlab").Peer[] }).servers;
        while (!(await store.call("Store.unlock", { key: this.name, value: FREE, version: this.heldVersion })));`,
      ),
    ],
  }),
];

export const storeMutants: readonly Mutant[] = [...ofStores, ...ofLocks];
