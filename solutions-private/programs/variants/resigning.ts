/**
 * Correct programs whose leader steps down at random moments. They may miss a deadline, so they aren't among the variants that
 * must pass every test. But no test may accuse them of breaking a safety law.
 */
import type { Change, Changed } from "../change";

/**
 * A leader resigns about every 6 s, and sometimes while a new command is on its way to the followers. The second chance falls
 * with each command, so that a test with hundreds of commands still reaches its end.
 */
function resignations(stepDown: string, start: string): Change[] {
  const members = `private commandsSeen = 0;

  private abdicate(): void {
    if (this.killed || !this.getState().isLeader) return;
    ${stepDown}
  }

  private abdicateNowAndThen(): void {
    if (Math.random() < 1 / 3) this.abdicate();
    if (!this.killed) setTimeout(() => this.abdicateNowAndThen(), 4_000 * Math.random());
  }

  ${start}
    if (this.getState().isLeader && Math.random() < 1 / (3 + this.commandsSeen++))
      setTimeout(() => this.abdicate(), 30 * Math.random() ** 4);`;
  return [
    { find: start, replace: members },
    {
      find: "this.readPersist();",
      replace: "this.readPersist();\n    setTimeout(() => this.abdicateNowAndThen(), 1_000 * Math.random());",
    },
  ];
}

const START = "start(command: Json): StartResult {";

const RAFT = `this.role = "follower";
    clearTimeout(this.heartbeatTimer);
    if (Math.random() < 0.5) this.startElection();
    else this.resetElectionTimer();`;

const PAXOS = `if (Math.random() < 0.5) this.runForLeader();
    else this.resign();`;

export const resigning: readonly Changed[] = [
  { name: "resigning-raft", changes: resignations(RAFT, START) },
  { name: "resigning-raft-in-electives", elective: "versioned", changes: resignations(RAFT, START) },
  { name: "resigning-raft-with-changes", elective: "members", changes: resignations(RAFT, START) },
  {
    name: "resigning-vr",
    protocol: "vr",
    changes: resignations("this.changeView(this.view + 1);", "start(operation: Json): StartResult {"),
  },
  { name: "resigning-px", protocol: "px", changes: resignations(PAXOS, START) },
];
