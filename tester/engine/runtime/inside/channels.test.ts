import { LoneServer, ofKind, programOf, throwsIn } from "../lone-server.fixture";

const ENTRY = "{ index: 1, command: 'entry' }";
/** No valid entry, so the tester would report it as a misuse. */
const OTHER = "{ index: 0, command: 'other' }";

const USUAL_RAFT = `export class Raft {
  #channel;
  constructor(peers, me, persister, applyCh) { this.#channel = applyCh; this.begin?.(); }
  getState() { return { term: 0, isLeader: false }; }
  commit() { this.#channel.send(${ENTRY}); }
  start() {} snapshot() {} kill() {}
}`;

const NEW_RAFT = "this.raft = new Raft(servers, me, persister, this.channel);";

/** Returns the entries and the errors that the tester sees while the server boots and then commits one entry. */
async function seenWith(constructor: string, raft = USUAL_RAFT, more = "") {
  const text = `import { ApplyChannel } from "raftlab"; import { Raft } from "./raft"; ${more}
    export class KVServer {
      other = new ApplyChannel();
      channel = new ApplyChannel();
      constructor(servers, me, persister) { ${constructor} }
      put() { this.before?.(); this.raft.commit(); this.other.send(${OTHER}); new ApplyChannel().send(${OTHER}); }
      kill() {}
    }`;
  const server = new LoneServer(
    await programOf({ "raft.ts": raft, "client.ts": "export class Clerk {}", "server.ts": text }, "kv"),
  );
  const effects = [...(await server.boot({ role: "kv" })), ...(await server.request("KVServer.put"))];
  return [...ofKind(effects, "apply").map(([, command]) => command), ...throwsIn(effects)];
}

test.each<[string, string, string?, string?]>([
  ["channels that get a message later", NEW_RAFT],
  ["a channel that gets a message first", `${NEW_RAFT} this.before = () => this.other.send(${OTHER});`],
  ["messages during the boot", `this.other.send(${OTHER}); ${NEW_RAFT} this.other.send(${OTHER});`],
  ["a subclass of the replica", NEW_RAFT.replace("Raft", "Mine"), USUAL_RAFT, "class Mine extends Raft {}"],
  [
    "another class that gets a channel in the same place",
    `${NEW_RAFT} new Stage(servers, me, persister, this.other);`,
    USUAL_RAFT,
    "class Stage { constructor(a, b, c, d) {} }",
  ],
  [
    "an older channel in the replica",
    `${NEW_RAFT} this.before = () => this.raft.inner.send(${OTHER});`,
    `import { ApplyChannel } from "raftlab"; const INNER = new ApplyChannel(); ${USUAL_RAFT.replace("#channel;", "#channel; inner = INNER;")}`,
  ],
  ["a wrapper around the channel", NEW_RAFT.replace("this.channel", "{ send: (msg) => this.channel.send(msg) }")],
])(
  "the tester watches only the replica's channel, despite %s",
  async (_, constructor, raft = USUAL_RAFT, more = "") => {
    expect(await seenWith(constructor, raft, more)).toEqual(['"entry"']);
  },
);

test("an entry that the replica's constructor delivers is seen", async () => {
  const raft = USUAL_RAFT.replace("this.begin?.()", "this.commit()");
  expect(await seenWith(NEW_RAFT, raft)).toEqual(['"entry"', '"entry"']);
});
