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

test("a save that breaks a law marks its own call, and not another of the turn", async () => {
  const { text } = await siteFor(`begin() {
    this.save();
    this.persister.save("second", "");
    this.persister.save("third");
  }
  save() {
    this.persister.save("first");
  }`);
  expect(text).toBe('this.persister.save("second", "");');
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

test("a late vote marks a line of the reply's turn, and an enum's value has its name", async () => {
  const { text, values } = await siteFor(COUNTS_OLD_VOTES);
  expect(text).toBe("if (reply.voteGranted && this.role === Role.Candidate)");
  expect(values).toContainEqual({ text: "this.role", value: "1 (Role.Candidate)" });
});
