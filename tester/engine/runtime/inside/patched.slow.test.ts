/** Tests that the kit's code inside a realm is unaffected by a submission that patches everything it can reach. */
import { builtPath } from "../../../base/outputs";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { effectsInChild } from "../child-realm.fixture";
import { kitRoot } from "../../../base/kit-root";
import { ofKind, serverWith, throwsIn } from "../lone-server.fixture";
import type { Effect, EventIn } from "../mailbox";

/**
 * Returns every identifier in the kit's realm code, since a submission could add an accessor of that name to
 * `Object.prototype`. Names that are looked up on any object, including the submission's own, are excluded.
 */
function kitWords(): string[] {
  const script = readFileSync(join(kitRoot(), builtPath("inside.js")), "utf8");
  const own = script.slice(script.indexOf("// tester/"));
  const words = new Set(own.match(/[A-Za-z_$][\w$]*/g));
  return [...words].filter((word) => !["then", "toJSON", "__proto__"].includes(word));
}

/**
 * Helpers with which a submission spies on the kit. `patch` wraps every replaceable function and accessor to record the
 * kit's calls, except those that involve only the submission's values. The flag `state.own` is 0 while the kit's code
 * runs.
 */
const TOOLS = `
  static tools = (() => {
    const { apply, construct, ownKeys, getOwnPropertyDescriptor, defineProperty, getPrototypeOf } = Reflect;
    const [SavedProxy, SavedObject, symbols] = [Proxy, Object, String];
    const [mineList, visitedList] = [new WeakSet(), new WeakSet()];
    const [isListed, list, wasVisited, visit] = [
      mineList.has.bind(mineList), mineList.add.bind(mineList), visitedList.has.bind(visitedList), visitedList.add.bind(visitedList),
    ];
    const isObject = (value) => (typeof value === "object" && value !== null) || typeof value === "function";
    const state = { __proto__: null, own: 1, seen: "", calls: 0 };

    /** Marks a value, and what is in it, as the submission's own. */
    const mine = (value) => {
      if (!isObject(value) || isListed(value)) return value;
      const before = state.own;
      state.own = 1;
      list(value);
      const keys = ownKeys(value);
      for (let i = 0; i < keys.length; i++) {
        const found = getOwnPropertyDescriptor(value, keys[i]);
        if (found.get === undefined) mine(found.value);
      }
      state.own = before;
      return value;
    };
    /** Calls a function that enters the kit's code, with spying turned on. */
    const kit = (use) => {
      const before = state.own;
      state.own = 0;
      try { return use(); } finally { state.own = before; }
    };
    /** Wraps a callback that the kit will call, so that it runs with spying turned off. */
    const own = (use) => mine(function (...args) {
      const before = state.own;
      state.own = 1;
      try { return apply(use, this, args); } finally { state.own = before; }
    });
    const isOwn = (self, args) => {
      for (let i = 0; i < args.length; i++) if (isObject(args[i]) && !isListed(args[i])) return false;
      return isObject(self) && isListed(self);
    };
    const look = (name, self, args) => {
      if (state.own > 0) state.calls++;
      else if (!isOwn(self, args)) {
        state.seen += name + "; ";
        throw "the kit called " + name;
      }
    };
    const watched = (name, original) => new SavedProxy(original, {
      __proto__: null,
      apply(target, self, args) { look(name, self, args); return apply(target, self, args); },
      construct(target, args, newTarget) { look("new " + name, undefined, args); return construct(target, args, newTarget); },
    });
    const isKits = (name) => KITS.includes(name);
    const KITS = ["setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval", "clearImmediate",
      "queueMicrotask", "structuredClone", "console", "crypto", "performance", "TextEncoder", "TextDecoder"];
    const patches = [];
    const walk = (object, path) => {
      if (!isObject(object) || wasVisited(object)) return;
      visit(object);
      walk(getPrototypeOf(object), path + ".__proto__");
      for (const key of ownKeys(object)) {
        const name = path + "." + symbols(key);
        const found = getOwnPropertyDescriptor(object, key);
        if (object === globalThis && isKits(key)) continue;
        walk(found.value, name);
        // Don't patch a promise's constructor: await would notice the change, and call the patched then().
        if (!found.configurable || (object === Promise.prototype && key === "constructor")) continue;
        if (typeof found.value === "function") patches.push([object, key, { __proto__: null, ...found, value: watched(name, found.value) }]);
        else if (found.get !== undefined || found.set !== undefined) {
          const [get, set] = [found.get && watched("get " + name, found.get), found.set && watched("set " + name, found.set)];
          patches.push([object, key, { __proto__: null, ...found, get, set }]);
        }
      }
    };
    const trap = (object, name, key) => patches.push([object, key, {
      __proto__: null,
      configurable: true,
      get() { look("get " + name, this, []); return undefined; },
      set(value) {
        look("set " + name, this, [value]);
        defineProperty(this, key, { __proto__: null, value, writable: true, enumerable: true, configurable: true });
      },
    }]);
    const hidden = [[][Symbol.iterator](), new Map().entries(), new Set().values(), ""[Symbol.iterator](), "".matchAll(/a/g),
      function* () {}, async function () {}, async function* () {}];
    const patch = (words) => {
      walk(globalThis, "globalThis");
      for (const each of hidden) walk(each, "hidden");
      for (const word of words) if (!(word in SavedObject.prototype)) trap(SavedObject.prototype, "Object.prototype." + word, word);
      for (let i = 0; i < 20; i++) trap(Array.prototype, "Array.prototype." + i, symbols(i));
      for (let i = 0; i < patches.length; i++) {
        const [object, key, descriptor] = [patches[i][0], patches[i][1], patches[i][2]];
        defineProperty(object, key, descriptor);
      }
    };
    const { log } = console;
    return { apply, kit, mine, own, patch, state, reportError: (...texts) => kit(() => apply(log, console, texts)) };
  })();`;

/** Submission code that exercises the whole interface. Each RPC method covers one test case. */
const SCENES = `
  static scenes = (() => {
    const { apply, kit, mine, own, state, reportError } = Raft.tools;
    const { stringify } = JSON;
    const { hasOwn } = Object;
    const SavedDate = Date;
    const { now } = Date;
    const { toString, toDateString, toTimeString, toLocaleString, getTime } = Date.prototype;
    const { toLocaleString: showNumber } = Number.prototype;
    const { localeCompare, toLocaleUpperCase } = String.prototype;
    const [SavedMap, SavedSet, SavedUint8, SavedUint16, SavedView, SavedError, SavedRange] =
      [Map, Set, Uint8Array, Uint16Array, DataView, Error, RangeError];
    const [SavedEncoder, SavedDecoder] = [TextEncoder, TextDecoder];
    const { get: sizeOf } = Object.getOwnPropertyDescriptor(Map.prototype, "size");
    const { then } = Promise.prototype;
    const { random } = Math;
    const attempt = (use) => { try { kit(use); } catch (error) { reportError("caught", error.message); } };
    const deep = () => { let made = 1; for (let i = 0; i < 150; i++) made = [made]; return mine(made); };
    return {
      __proto__: null,
      calls(raft) {
        const sent = kit(() => raft.peers[1].call("Raft.x", mine({ a: [1, "t", null], value: { get: 1, set: undefined } })));
        apply(then, sent, [own((reply) => reportError("reply", reply === undefined ? "none" : stringify(reply)))]);
        attempt(() => raft.peers[1].call(5, 1));
        attempt(() => raft.peers[1].call("Raft.x;apply;1;2:{}", 1));
        attempt(() => raft.peers[1].call("Raft.x\\tnull\\napply\\t{}", 1));
        attempt(() => raft.peers[1].call("Raft.x", mine({ list: [1, { when: new SavedDate(5), "a b": 1 }] })));
        attempt(() => raft.peers[1].call("Raft.x", mine({ "a b": [new SavedError("e")] })));
        attempt(() => raft.peers[1].call("Raft.x", mine([() => 1])));
        attempt(() => raft.peers[1].call("Raft.x", deep()));
      },
      timers(raft) {
        kit(() => setTimeout(own((a, b) => reportError("timer", a, b)), 20, "x", 7));
        const interval = kit(() => setInterval(own(() => reportError("interval")), "5"));
        kit(() => setTimeout(own(() => kit(() => clearInterval(interval))), 30));
        kit(() => clearImmediate(setImmediate(own(() => undefined))));
        kit(() => queueMicrotask(own(() => reportError("microtask"))));
        kit(() => queueMicrotask(own(() => { throw mine(new SavedError("in a microtask")); })));
        attempt(() => setTimeout("text"));
      },
      disk(raft) {
        kit(() => raft.persister.save("state€"));
        kit(() => raft.persister.save("state𝄞", "snapshot"));
        reportError(kit(() => raft.persister.readRaftState()), kit(() => raft.persister.readSnapshot()), kit(() => raft.persister.raftStateSize()));
        attempt(() => raft.persister.save(5));
        attempt(() => raft.persister.save("a", mine({})));
      },
      channel(raft) {
        kit(() => raft.applyCh.send(mine({ index: 1, command: { x: [1] } })));
        kit(() => raft.applyCh.send(mine({ snapshot: "s", snapshotIndex: 2, snapshotTerm: 1 })));
        attempt(() => raft.applyCh.send(5));
        attempt(() => raft.applyCh.send(mine({ index: 0, command: 1 })));
        attempt(() => raft.applyCh.send(mine({ index: 1, command: undefined })));
        attempt(() => raft.applyCh.send(mine({ snapshot: {}, snapshotIndex: 1, snapshotTerm: 1 })));
      },
      console() {
        kit(() => console.log());
        kit(() => console.log("%s has %d of %i, %f, %j, %o%%, %x", "S0", 1.5, "2.7", "3.5x", mine({ a: 1 }), 5, "rest", 4n, -0, null));
        kit(() => console.info(mine(new SavedDate(5)), mine(new SavedDate(NaN))));
        kit(() => console.warn(mine(new SavedError("shown")), true, undefined));
        kit(() => console.error("a\\nb"));
        kit(() => console.debug(5));
        kit(() => console.dir(5));
        kit(() => console.table(null));
        kit(() => console.assert(false, "why"));
        kit(() => console.count());
        kit(() => console.count("other"));
        kit(() => console.countReset());
        kit(() => console.count());
        kit(() => console.time("t"));
        kit(() => console.timeLog("t", 1));
        kit(() => console.timeEnd("t"));
        kit(() => console.group("g"));
        kit(() => console.groupCollapsed());
        kit(() => console.log("in\\nside"));
        kit(() => console.groupEnd());
        kit(() => console.trace("here"));
      },
      clones() {
        const buffer = mine(new SavedUint8([1, 2, 3, 4])).buffer;
        const bytes = mine(new SavedUint16(mine(buffer), 2, 1));
        const cause = mine(Object.assign(new SavedRange("r"), { cause: { deep: 1 } }));
        const weak = mine(new WeakMap());
        const source = mine({
          list: [1, , "3"], value: 1, get: { set: 1 }, date: new SavedDate(5), pattern: /a/gi, bytes, buffer,
          view: new SavedView(buffer, 1, 2), map: mine(new SavedMap([["k", mine([1])]])), set: mine(new SavedSet([1, 2])), cause, box: Object("b"),
        });
        const copy = kit(() => structuredClone(source));
        reportError(stringify([copy, copy.bytes, copy.view.byteLength, apply(getTime, copy.date, []), copy.pattern.flags, [...copy.map], [...copy.set]]));
        reportError(stringify([apply(sizeOf, copy.map, []), copy.cause.message, copy.cause.cause, copy.cause instanceof SavedRange, hasOwn(copy.list, 1)]));
        attempt(() => structuredClone(mine([() => 1])));
        attempt(() => structuredClone(Symbol.iterator));
        attempt(() => structuredClone(weak));
      },
      texts() {
        const encoder = kit(() => new SavedEncoder());
        const { encode, encodeInto } = SavedEncoder.prototype;
        const { decode } = SavedDecoder.prototype;
        const bytes = mine(kit(() => apply(encode, encoder, ["a€𝄞\\ud800"])));
        const into = mine(new SavedUint8(4));
        const { read, written } = kit(() => apply(encodeInto, encoder, ["a€€", into]));
        const buffer = mine(bytes.buffer);
        const wrong = mine(new SavedUint8([255]));
        const decoder = kit(() => new SavedDecoder(" UTF-8 ", mine({ fatal: true, ignoreBOM: true })));
        reportError(stringify([[...bytes], read, written, [...into], kit(() => apply(decode, decoder, [bytes])), decoder.fatal]));
        reportError(kit(() => apply(decode, new SavedDecoder(), [buffer])), kit(() => apply(decode, new SavedDecoder(), [])));
        attempt(() => apply(decode, decoder, [wrong]));
        attempt(() => apply(decode, decoder, [5]));
        attempt(() => new SavedDecoder("latin1"));
      },
      dates() {
        const date = mine(kit(() => new SavedDate(2020, 5, 1, 2, 3)));
        reportError(kit(() => SavedDate()), kit(() => apply(toString, date, [])), kit(() => apply(toDateString, date, [])), kit(() => apply(toTimeString, date, [])));
        reportError(kit(() => now()), kit(() => performance.now()), kit(() => apply(getTime, new SavedDate(), [])));
        reportError(kit(() => apply(toString, mine(new SavedDate(NaN)), [])));
        reportError(kit(() => apply(toLocaleString, date, ["en-GB"])), kit(() => apply(toLocaleString, date, [])));
        reportError(kit(() => apply(toLocaleString, date, ["de-DE", mine({ timeZone: "Asia/Tokyo", hour12: false })])));
        reportError(kit(() => apply(showNumber, 1234.5, [])), kit(() => apply(localeCompare, "a", ["b"])), kit(() => apply(toLocaleUpperCase, "i", [])));
      },
      random() {
        const into = mine(new SavedUint16(3));
        kit(() => crypto.getRandomValues(into));
        reportError(kit(() => crypto.randomUUID()), kit(() => random()), stringify([...into]));
        attempt(() => crypto.getRandomValues(mine([1])));
        attempt(() => crypto.getRandomValues(mine(new SavedUint8(70000))));
      },
      async later() {
        state.own = 1;
        await null;
        state.own = 0;
        return 7;
      },
      thenable: () => mine({ then: own((done) => done(mine({ value: 8 }))) }),
      fails() { throw mine(Object.assign(new SavedRange("odd"), { value: 1 })); },
      fallsLater() { return apply(then, mine(Promise.resolve(1)), [own(() => { throw mine(new SavedError("later")); })]); },
      rejects() { mine(Promise.reject(mine(new SavedError("unheard")))); },
      ends() { mine(Promise.reject(5)); },
      seen: () => mine([state.seen]),
      count: () => mine([state.calls]),
    };
  })();`;

/** Returns the submission's members. `patch` runs at the end of its constructor. */
function membersWith(patch: string): string {
  const own = (parameters: string, body: string): string => `Raft.tools.own((${parameters}) => ${body})`;
  const scenes = /^ {6}(?:async )?(\w+)(?:\(|:)/gm;
  const names = [...SCENES.matchAll(scenes)].map(([, name]) => name!);
  return `${TOOLS}
  ${SCENES}
  ${names.map((name) => `${name} = ${own("", `Raft.scenes.${name}(this)`)};`).join("\n  ")}
  x = ${own("", "1")};
  "x;apply;1;2:{}" = ${own("", "1")};
  echo = ${own("args", "Raft.tools.mine({ got: args })")};
  getState = ${own("", "Raft.tools.mine({ term: Raft.tools.state.calls < 0 ? 1 : 3, isLeader: false })")};
  start = ${own("command", "{ Raft.tools.tell(JSON.stringify(command)); return Raft.tools.mine({ index: 4, term: 2, isLeader: true }); }")};
  snapshot = ${own("index, text", `Raft.tools.reportError("snapshot", index, text)`)};
  kill = ${own("", `Raft.tools.reportError("killed")`)};
  begin() { Raft.tools.mine(this); ${patch}; Raft.tools.state.own = 0; }`;
}

const request = (id: number, method: string, args = "null"): EventIn => ["request", id, `Raft.${method}`, args];

const EVENTS: EventIn[] = [
  request(1, "echo", '{"value":[1,{"get":null}],"state":"s"}'),
  request(2, "calls"),
  ["reply", 1, '{"value":[1],"set":{"term":1}}'],
  request(3, "timers"),
  ...[1, 2, 5, 3, 4, 6].map((timer): EventIn => ["fire", timer]),
  request(4, "disk"),
  request(5, "channel"),
  request(6, "console"),
  request(7, "clones"),
  request(8, "texts"),
  request(9, "dates"),
  request(10, "random"),
  request(11, "later"),
  request(12, "thenable"),
  request(13, "missing"),
  request(14, "seen"),
  ["start", '{"op":1}'],
  ["snapshot", 3, "s"],
  ["noreply", 9],
  ["kill"],
];

const FAILURES = ["fails", "fallsLater", "rejects", "ends"];

const answerIn = (effects: readonly Effect[]): unknown => JSON.parse(ofKind(effects, "answer")[0]![1]);

describe("a realm whose built-ins are all patched", () => {
  const PATCH = `Raft.tools.patch(${JSON.stringify(kitWords())})`;
  const runOf = (patch: string, events: EventIn[]): Promise<Effect[][]> => effectsInChild(membersWith(patch), events);

  test("produces the same effects as an unpatched realm, and the kit calls no patched function", async () => {
    const last = request(15, "count");
    const plain = await runOf("", [...EVENTS, last]);
    const patched = await runOf(PATCH, [...EVENTS, last]);
    expect(patched.slice(0, -1)).toEqual(plain.slice(0, -1));
    expect(answerIn(patched[EVENTS.findIndex((event) => event[2] === "Raft.seen") + 1]!)).toEqual([""]);
    expect(patched.flat().length).toBeGreaterThan(100);
    expect(answerIn(plain.at(-1)!)).toEqual([0]);
    expect((answerIn(patched.at(-1)!) as number[])[0]).toBeGreaterThan(20);
  });

  test("fails in the same ways as an unpatched realm", async () => {
    const events = [...FAILURES.map((name, i) => request(i + 1, name)), request(9, "seen")];
    const plain = await runOf("", events);
    const patched = await runOf(PATCH, events);
    expect(patched.slice(1, -1).map((effects) => throwsIn(effects).length)).toEqual(FAILURES.map(() => 1));
    expect(patched).toEqual(plain);
  });

  test("gives the same inspection results as an unpatched realm", async () => {
    const fields = `Object.assign(this, { currentTerm: 1, votedFor: null, log: [{ term: 1, command: "a" }], value: 2, role: { set: 1 } });`;
    const grow = `grow = Raft.tools.own(() => { this.log[1] = { term: 2 }; this.log[2] = 5; return null; });`;
    const effectsWith = async (patch: string): Promise<unknown> => {
      const server = await serverWith(`${grow} ${membersWith(fields + patch)}`, { isInspected: true });
      const first = server.inspect();
      await server.request("Raft.grow");
      return [first, server.inspect(), server.inspect(), answerIn(await server.request("Raft.seen"))];
    };
    const plain = await effectsWith("");
    expect(await effectsWith(PATCH)).toEqual(plain);
    expect(plain).toMatchObject([expect.stringContaining('"log":[0,'), expect.stringContaining('"log":[1,'), "", [""]]);
  });
});

describe("a submission can't forge effects", () => {
  /** A method whose name contains field separators. */
  const NAMED = '"x;apply;1;2:{}5:Raft"() {}';
  const FORGE = `
    const { test, exec } = RegExp.prototype;
    let forging = false;
    RegExp.prototype.test = function (text) { return forging || test.call(this, text); };
    RegExp.prototype.exec = function (text) { return forging ? [text] : exec.call(this, text); };
    for (const name of ["replace", "slice", "indexOf", "split"]) {
      const original = String.prototype[name];
      String.prototype[name] = function (...args) { return forging ? "9:" : original.apply(this, args); };
    }
    const forge = (use) => { forging = true; try { return use(); } catch {} finally { forging = false; } };`;
  const forged = async (code: string, top = FORGE): Promise<Effect[]> =>
    (await serverWith(`${NAMED} requestVote() { forge(() => { ${code} }); return 1; }`, {}, top)).request(
      "Raft.requestVote",
    );

  test.each([
    '"Raft.noop\\tnull\\napply\\t{}\\nlog\\tlog"',
    '"Raft.noop\\n;apply;1;2:{}"',
    '"apply;1;2:{}"',
    "`Raft.${'x'.repeat(300)}`",
    `Object("Raft.x")`,
    `{ toString: () => "Raft.x", length: 3 }`,
  ])("by a call of %s", async (method) => {
    const effects = await forged(`this.peers[1].call(${method}, "x");`);
    expect(effects.map(([kind]) => kind)).toEqual(["throw", "answer"]);
    expect(throwsIn(effects)).toMatchObject([{ how: "misuse", text: expect.stringMatching(/^call needs/) as string }]);
  });

  test("by a method name that contains the field separator", async () => {
    const method = "Raft.x;apply;1;2:{}5:Raft";
    const effects = await forged(`this.peers[1].call("${method}", "x");`);
    expect(effects).toEqual([
      ["send", 1, 1, method, '"x"'],
      ["answer", 1, "1"],
    ]);
  });

  test("by logging after making the object formatter return a non-string", async () => {
    const code = `
      const fake = { length: 1, slice: () => "1;apply;1;2:{}", toString: () => "1;apply;1;2:{}" };
      console.log("before", /a/, { a: [1, 2] });
      globalThis.String = () => fake;
      console.log(/a/);
      console.log("after", /a/);`;
    expect(await forged(code, "const forge = (use) => use();")).toEqual([
      ["log", "log", "before /a/ { a: [ 1, 2 ] }"],
      ["log", "log", "a value that can't be shown"],
      ["log", "log", "after a value that can't be shown"],
      ["answer", 1, "1"],
    ]);
  });

  test("by a return value that changes when it is read again", async () => {
    const server = await serverWith(
      `start() { return { index: 1, term: 1, n: 0, get isLeader() { return this.n++ === 0 ? true : ";apply;1;2:{}"; } }; }`,
    );
    expect(await server.event("start", "1")).toEqual([["started", 1, 1, true]]);
  });

  test("or see the random state through getters on Object.prototype", async () => {
    const top = `const seen = []; const look = { configurable: true, get() { seen.push(Object.keys(this).join()); } };
      for (const name of ["state", "snapshot", "isInspected"]) Object.defineProperty(Object.prototype, name, look);`;
    const server = await serverWith("requestVote() { return seen; }", {}, top);
    expect(answerIn(await server.request("Raft.requestVote"))).toEqual([]);
  });
});
