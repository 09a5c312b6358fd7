import { picture } from "./picture";

test.each([
  ["Raft.requestVote", "request", '{"term":3,"candidateId":1}', "requestVote t3"],
  ["Raft.requestVote", "reply", '{"term":3,"voteGranted":false}', "refused t3"],
  ["Raft.appendEntries", "request", '{"term":3,"entries":[]}', "heartbeat t3"],
  ["Raft.appendEntries", "request", '{"term":3,"entries":[1,2]}', "appendEntries t3 +2"],
  ["Raft.appendEntries", "reply", '{"term":3,"success":true}', "success t3"],
  ["Raft.RequestVote", "reply", '{"Term":3,"VoteGranted":true}', "granted t3"],
  ["Raft.AppendEntries", "request", '{"Term":3,"Entries":[]}', "heartbeat t3"],
  ["Raft.other", "request", "[1]", "other"],
  ["KVServer.get", "request", '{"key":"x"}', 'get {"key":"x"}'],
] as const)("%s, %s %s: %s", (method, part, json, label) => {
  expect(picture.labelOf({ method, part, json })).toBe(label);
});
