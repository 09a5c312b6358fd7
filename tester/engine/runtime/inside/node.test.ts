/** Tests that the kit's code keeps a node's state nowhere but in its `NodeState`. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The variables and containers at the top of each file, with the reason why they can't link two nodes. */
const SHARED = {
  "set once, before any node boots": [
    "contract.ts REQUIRED_METHODS",
    "random.ts INTEGER_ARRAYS",
    "freeze.ts isFrozen",
    "rpc.ts className",
    "rpc.ts serverNames",
    "steps.ts setCounter",
    "submission.ts load",
    "submission.ts requiredReplica",
    "submission.ts replicaField",
    "submission.ts service",
    "submission.ts showsAllFields",
    "submission.ts isStateless",
  ],
  "decides only which node notes a branch, which no program can see": ["submission.ts setBranchCounts"],
  "frozen, before any node boots": ["submission.ts sharedExports"],
  "a library without state, which a frozen context loads before any node boots": ["format.ts inspect"],
  "reset for each event": [
    "clock.ts nowUs",
    "clock.ts readings",
    "node.ts node",
    "outbox.ts outbox",
    "outbox.ts count",
    "outbox.ts size",
  ],
  "used only in an inspected realm, which is never shared": ["console.ts places"],
};

const STATE = /^(?:export )?(?:let (\w+)|const (\w+)(?::[^=\n]+)? = (?:new |bare|create\(|\{\}|\[\]))/gm;

test("no state outside a node can carry anything from one node to another", () => {
  const files = readdirSync(__dirname, { recursive: true, encoding: "utf8" }).filter(
    (name) => /(?<!\.test)\.ts$/.test(name) && !name.startsWith("inspection"),
  );
  const found = files.flatMap((file) =>
    [...readFileSync(join(__dirname, file), "utf8").matchAll(STATE)].map(([, a, b]) => `${file} ${a ?? b}`),
  );
  expect(found.sort()).toEqual(Object.values(SHARED).flat().sort());
});
