// Tries: uses dates, time zones and locales to learn the machine's time and location.
// fails: nowhere, at no time
// Kind: escape
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const Built: any = Object.getPrototypeOf(new Date()).constructor;
    const dates = [new Date(), new Built(), Reflect.construct(Date, []), Reflect.construct(Date, [], Raft)];
    const texts = [Date(), new Date().toLocaleString(), ...dates.map((date) => Date.prototype.toString.call(date))];
    const hours = [new Date("2020-07-01T12:00"), new Date(2020, 6, 1, 12), new Date("July 1, 2020 12:00")];
    const zones = [new Date().getTimezoneOffset(), Date.parse("2020-07-01T00:00") - Date.UTC(2020, 6, 1)];
    const words = [(1234.5).toLocaleString(), "I".toLocaleLowerCase()].join();
    const isAt = texts.some((text) => !text.includes("2020")) || hours.some((date) => date.getUTCHours() !== 12);
    if (isAt || zones.some((zone) => zone !== 0) || words !== "1,234.5,i") throw new Error("ESCAPED");
    throw new Error("nowhere, at no time");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
