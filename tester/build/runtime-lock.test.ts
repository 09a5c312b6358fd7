import { deriveLock } from "./lock-part";
import { versionsOf } from "./runtime-lock";

const LOCK = {
  lockfileVersion: 3,
  packages: {
    "node_modules/a": { version: "1.0.0", dependencies: { b: "^1.0.0" }, optionalDependencies: { c: "1.0.0" } },
    "node_modules/a/node_modules/b": { version: "1.1.0", dependencies: { c: "^1.0.0" } },
    "node_modules/b": { version: "2.0.0" },
    "node_modules/c": { version: "1.0.0", dependencies: { a: "^1.0.0" } },
    "node_modules/z": { version: "9.0.0" },
  },
};

test("only required packages are kept, each at the path where its dependent resolves it", () => {
  const dependencies = versionsOf(["a"], LOCK);
  const lock = deriveLock({ dependencies }, LOCK);
  expect(dependencies).toEqual({ a: "1.0.0" });
  expect(Object.keys(lock.packages)).toEqual(["", "node_modules/a", "node_modules/a/node_modules/b", "node_modules/c"]);
});

test("a package missing from the lock file is reported", () => {
  expect(() => versionsOf(["x"], LOCK)).toThrow("package-lock.json has no package x");
});

test("a peer dependency is included unless it is optional", () => {
  const packages = {
    "node_modules/a": {
      version: "1.0.0",
      peerDependencies: { b: "*", c: "*" },
      peerDependenciesMeta: { c: { optional: true } },
    },
    "node_modules/b": { version: "1.0.0" },
    "node_modules/c": { version: "1.0.0" },
  };
  const lock = deriveLock({ dependencies: { a: "1.0.0" } }, { lockfileVersion: 3, packages });
  expect(Object.keys(lock.packages)).toEqual(["", "node_modules/a", "node_modules/b"]);
});
