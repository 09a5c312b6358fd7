import { inspectLines } from "../replay/lines.fixture";
import { findCode } from "./find-code";

async function siteFor(members: string) {
  const { site } = findCode(await inspectLines(members));
  return { ...site!, text: site?.source[site.line - 1].trim() };
}

test("too much output marks the line that prints", async () => {
  const { text } = await siteFor(`begin() {
    setInterval(() => this.tick(), 10);
  }
  tick() {
    this.ticks = (this.ticks ?? 0) + 1;
    for (let i = 0; i < 100; i++)
      console.log(i);
  }`);
  expect(text).toBe("console.log(i);");
});

test("too many terms show no line of the election that happened to be the last", async () => {
  const members = `begin() {
    this.term = 0;
    setInterval(() => this.stand(), 5);
  }
  stand() {
    if (this.me === 0) this.term++;
  }
  getState() {
    return { term: this.term, isLeader: false };
  }`;
  const lines = await inspectLines(members);
  expect([lines.runReport!.run.violation!.law, findCode(lines).site]).toEqual(["budget", undefined]);
});

const COUNTS_OLD_VOTES = `begin() {
  this.term = 0;
  this.role = Role.Follower;
  if (this.me === 0) for (const ms of [100, 101]) setTimeout(() => this.stand(), ms);
}
stand() {
  if (this.role === Role.Leader) return;
  this.role = Role.Candidate;
  const args = { term: ++this.term, candidateId: this.me, lastLogIndex: 0, lastLogTerm: 0 };
  this.peers.forEach(async (peer, i) => {
    if (i === this.me) return;
    const reply = await peer.call("Raft.requestVote", args);
    if (reply.voteGranted && this.role === Role.Candidate)
      this.role = Role.Leader;
  });
}
requestVote({ term }) {
  this.term = Math.max(this.term, term);
  return { term: this.term, voteGranted: term === 1 };
}
getState() {
  return { term: this.term, isLeader: this.role === Role.Leader };
}
}
enum Role { Follower, Candidate, Leader`;

test("a late vote shows a line of the reply's turn, and an enum's value has its name", async () => {
  const { text, values } = await siteFor(COUNTS_OLD_VOTES);
  expect(text).toBe("if (reply.voteGranted && this.role === Role.Candidate)");
  expect(values).toContainEqual({ text: "this.role", value: "1 (Role.Candidate)" });
});

const REFUSES_EQUAL_LOGS = `begin() {
  this.term = 0;
  this.log = [];
  setInterval(() => this.stand(), 300 + 70 * this.me);
}
stand() {
  const args = { term: ++this.term, candidateId: this.me, lastLogIndex: 0, lastLogTerm: 0 };
  this.peers.forEach((peer, i) => i !== this.me && peer.call("Raft.requestVote", args));
}
requestVote(args) {
  this.term = Math.max(this.term, args.term);
  if (args.lastLogTerm < 0) return { term: this.term, voteGranted: false };
  if (args.lastLogIndex <= 0) return { term: this.term, voteGranted: false };
  return { term: this.term, voteGranted: true };
}
getState() {
  return { term: this.term, isLeader: false };
}`;

test("a refusal shows the comparison of the logs, but marks no line", async () => {
  const { text, isUnmarked } = await siteFor(REFUSES_EQUAL_LOGS);
  expect([text!.slice(0, 25), isUnmarked]).toEqual(["if (args.lastLogTerm < 0)", true]);
});

/** Only S0 stands, and S2 replies only after the next election has begun. */
function candidateThat(asks: string): string {
  return `begin() {
    this.term = 0;
    if (this.me === 0) setInterval(() => this.stand(), 400);
  }
  async stand() {
    this.role = "candidate";
    const args = { term: ++this.term, candidateId: this.me, lastLogIndex: 0, lastLogTerm: 0 };
    const ask = (peer) => peer.call("Raft.requestVote", args);
    let votes = 1;
    ${asks}
  }
  requestVote({ term }) {
    this.term = term;
    const reply = { term, voteGranted: this.me === 1 };
    return this.me === 1 ? reply : new Promise((resolve) => setTimeout(() => resolve(reply), 500));
  }
  getState() {
    return { term: this.term, isLeader: this.role === "leader" };
  }`;
}

test.each([
  "const replies = await Promise.all(this.peers.slice(1).map(ask));",
  "for (const peer of this.peers.slice(1)) votes += Number((await ask(peer))?.voteGranted);",
])("a candidate that has its majority is marked where it waits: %s", async (wait) => {
  const lines = await inspectLines(
    candidateThat(`${wait}\nif (votes > 1 && this.term === args.term) this.role = "leader";`),
  );
  const { site, stuck } = findCode(lines);
  expect([site!.source[site!.line - 1].trim(), site!.isUnmarked, site!.isWait]).toEqual([wait, false, true]);
  expect(stuck!.join(" ")).toContain(`It still waits at raft.ts:${site!.line}, with no reply from S2.`);
});

test("a candidate that counts each reply wrongly isn't marked where another request waits", async () => {
  const { text, isUnmarked } = await siteFor(
    candidateThat(`this.peers.slice(1).forEach(async (peer) => {
      if ((await ask(peer))?.voteGranted) votes++;
      if (votes > 2) this.role = "leader";
    });`),
  );
  expect([text, isUnmarked]).toEqual(['if (votes > 2) this.role = "leader";', true]);
});

test("a wait that a majority should have ended isn't marked if the count is wrong", async () => {
  const { site } = findCode(
    await inspectLines(
      candidateThat(`await new Promise((won) => this.peers.slice(1).forEach(async (peer) => {
        if ((await ask(peer))?.voteGranted) votes++;
        if (votes > 2) won(true);
      }));
      this.role = "leader";`),
    ),
  );
  expect(site?.isWait).not.toBe(true);
});

test("a handler that has no code for a higher term shows its last look at the request", async () => {
  const members = REFUSES_EQUAL_LOGS.replace("this.term = Math.max(this.term, args.term);", "")
    .replace("setInterval", "if (this.me === 0) setInterval")
    .replace("args.lastLogIndex <= 0", "args.term < this.term");
  expect((await siteFor(members)).text).toMatch(/^if \(args.term < this.term\)/);
});
