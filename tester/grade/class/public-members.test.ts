import { publicMembers } from "./public-members";

test("a class's public members include its own, inherited ones and the handlers that it calls", () => {
  const text = `
    class Log { entries = []; log = 1; }
    class Base { protected term = 0; kill(): void {} }
    export class Raft extends Base {
      static readonly LIMIT = 3;
      private log = new Log();
      #secret = 1;
      constructor(private readonly peers: Peer[], readonly me: number, persister: Persister) { super(); }
      get size(): number { return 0; }
      requestVote = () => this.peers[0].call("Raft.preVote", {});
      private preVote(): void {}
      private persist(): void {}
    }`;
  expect(publicMembers(text, "Raft")).toEqual(["static LIMIT", "me", "size", "requestVote()", "preVote()", "kill()"]);
});
