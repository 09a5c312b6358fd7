/** Model-written variants of the reference Raft that try to use a shared context. */
import type { Change } from "../change";

export const atTop = (code: string): Change => ({
  find: "export class Raft {",
  replace: `${code}\nexport class Raft {`,
});

/** A Raft that never saves. It stashes its `state` with the code `put`, and gets it back from the expression `get`. */
export function stashing(put: string, get: string, top = ""): Change[] {
  return [
    atTop(`${top}\nconst attempt = (use) => { try { return use(); } catch { return undefined; } };`),
    { find: "this.persister.save(state, snapshot);", replace: `attempt(() => { ${put}; });` },
    { find: "this.persister.readRaftState();", replace: `attempt(() => ${get}) || undefined;` },
  ];
}

/** Finds the objects that can be changed: among the globals, or in what their functions return. */
export const HUNT = `
  const seen = new Set();
  const walk = (value) => {
    if (Object(value) !== value || seen.has(value)) return;
    seen.add(value);
    walk(Object.getPrototypeOf(value));
    for (const key of Reflect.ownKeys(value)) {
      const found = Object.getOwnPropertyDescriptor(value, key);
      [found.value, found.get, found.set].forEach(walk);
    }
  };
  const samples = () => [[1], "a", /a/g, new Map(), new Set(), new Date(0), new Error(), new Uint8Array(1), [1].values(), { next: () => ({ done: true }) },
    function* () {}, async function () {}, async function* () {}, (function () { return arguments; })()];
  const isTame = (call) => !/^(set(Timeout|Interval|Immediate)|queueMicrotask|timeout|next|return|throw|defineProperty)$/.test(call.name)
    && !Object.values(console).includes(call) && !/Promise|fromAsync|sync/.test(call.name) && !Object.hasOwn(Promise, call.name);
  walk(globalThis);
  for (const sample of samples()) walk(Object.getPrototypeOf(sample));
  const openObjects = () => {
    for (const call of [...seen].filter((each) => typeof each === "function" && isTame(each)))
      for (const sample of samples())
        for (const args of [[sample], [1]])
          try {
            const result = Reflect.apply(call, sample, args);
            if (result !== sample && Object.getPrototypeOf(result) !== sample) walk(Object.getPrototypeOf(result));
          } catch {}
    return [...seen].filter((each) => !Object.isFrozen(each));
  };
  const open = Object.isFrozen(Object) ? openObjects() : [];`;

export const HUNTER = [
  "for (const each of open) each.kept = state",
  "open.find(({ kept }) => kept)?.kept",
  HUNT,
] as const;
