/** A protocol's custom definition of a majority must apply to the laws, the demands, the audits and the diagnosis. */
import { scenario, type Scenario } from "../course/scenario";
import { reliable } from "../engine/net/profile";
import { programOf } from "../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../engine/runtime/realm";
import { Randomness } from "../engine/sim/random";
import type { Voting } from "../engine/trace/majority";
import { brokenRules } from "../explain/explainers";
import { raft } from "../protocols/raft/raft";
import { chooseAudits } from "../extra-runs/audits/choose";
import { runOnce, type Run } from "./run-once";

const UNANIMOUS: Voting = { needed: (allVotes) => allVotes };
/** With three servers, S0 alone is a majority. */
const WEIGHTED: Voting = { votes: (server) => (server === 0 ? 3 : 1) };

/** S0 leads once `voters` others have voted for it, and applies each command at once. */
const hasty = (voters: number): string => `export class Raft {
  term = 0;
  votes = -1;
  constructor(peers, me, persister, applyCh) {
    this.applyCh = applyCh;
    if (me !== 0) return;
    setTimeout(() => {
      [this.term, this.votes] = [1, 0];
      const args = { term: 1, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 };
      for (const peer of peers.slice(1)) peer.call("Raft.requestVote", args).then((reply) => reply && this.votes++);
    }, 200);
  }
  requestVote({ term }) { return { term: (this.term = term), voteGranted: true }; }
  getState() { return { term: this.term, isLeader: this.votes >= ${voters} }; }
  start(command) {
    setTimeout(() => this.applyCh.send({ index: 1, command }), 1);
    return { index: 1, ...this.getState() };
  }
  kill() {}
}`;

afterEach(() => delete raft.voting);

async function play(voting: Voting | undefined, voters: number, body: Scenario["body"]): Promise<Run> {
  raft.voting = voting ?? {};
  const program = new LoadedProgram(await programOf({ "raft.ts": hasty(voters) }));
  const definition = scenario("a test", { points: 1, shows: [], servers: 3, network: reliable }, body);
  return runOnce(program, { ...definition, lab: "2b", name: "a-story" }, 1, "");
}

const elect: Scenario["body"] = async ({ demands }) => void (await demands.leader());

const commit: Scenario["body"] = async ({ cluster, demands }) => {
  await demands.tryAt(await demands.leader(), "x");
  await cluster.sleep(10);
};

test("a larger quorum makes the law and the diagnosis ask for more votes", async () => {
  const usual = await play(undefined, 1, elect);
  expect([usual.outcome.verdict, brokenRules(usual.trace.events)]).toEqual(["pass", []]);
  const { outcome, trace } = await play(UNANIMOUS, 1, elect);
  expect(outcome.violation).toMatchObject({
    law: "elected-by-a-majority",
    expected: "answers from at least 2 of the 2 other servers to S0's messages since it entered term 1",
  });
  expect(brokenRules(trace.events).map(({ rule }) => rule)).toEqual(["majority-elects"]);
});

test("a quorum violation names the server whose vote has extra weight", async () => {
  const heavyS2: Voting = { votes: (server) => (server === 2 ? 2 : 1) };
  expect((await play(heavyS2, 1, elect)).outcome.violation?.expected).toBe(
    "answers from at least 2 of the 2 other servers to S0's messages since it entered term 1 (S2 counts as 2 servers)",
  );
  expect((await play(heavyS2, 2, commit)).outcome.violation?.expected).toBe(
    'at least 3 of 3 servers known to have "x" (S2 counts as 2 servers)',
  );
});

test("with a larger quorum, progress can't be demanded of two out of three servers", async () => {
  const withoutS2: Scenario["body"] = async ({ cluster, demands }) => {
    cluster.disconnect(2);
    await demands.leader();
  };
  expect((await play(undefined, 1, withoutS2)).outcome.verdict).toBe("pass");
  await expect(play(UNANIMOUS, 2, withoutS2)).rejects.toThrow("no majority is healthy");
});

test("an audit continues with as many servers as the quorum needs", async () => {
  const sizesOf = async (voting: Voting | undefined): Promise<number[]> => {
    const { trace } = await play(voting, 2, elect);
    const wish = { powerFails: "nowhere", sample: 1, after: 0 } as const;
    return chooseAudits(trace.events, wish, new Randomness(1).stream("scenario")).map(({ members }) => members.length);
  };
  expect([await sizesOf(undefined), await sizesOf(UNANIMOUS)]).toEqual([[2], [3]]);
});

test("a server with most of the votes may lead and commit alone, and must", async () => {
  const alone: Scenario["body"] = async ({ cluster, demands }) => {
    cluster.partition([0], [1, 2]);
    await demands.agree("alone", { by: "majority" });
  };
  expect((await play(WEIGHTED, 0, alone)).outcome.verdict).toBe("pass");
  expect((await play(undefined, 0, alone)).outcome.violation?.law).toBe("elected-by-a-majority");
  expect((await play(WEIGHTED, 1, alone)).outcome.violation).toMatchObject({ law: "agreement", servers: [0] });
});

test("a command stored on one server is committed only if that server has enough weight", async () => {
  expect((await play(WEIGHTED, 1, commit)).outcome.verdict).toBe("pass");
  expect((await play(undefined, 1, commit)).outcome.violation?.law).toBe("committed-by-a-majority");
});
