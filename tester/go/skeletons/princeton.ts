/**
 * Princeton's COS 418: assignments 3 and 4 are Raft, and assignment 5 is the store. MIT used the same names until 2017.
 */
import { UNCHECKED_AT_MIT, wordsOfStruct, type Skeleton } from "./skeleton";

export const princeton: Skeleton = {
  title: "Princeton COS 418",
  fits({ raft, all }) {
    const words = wordsOfStruct(raft, "ApplyMsg");
    if (words.length > 0) return words.includes("Index") && !words.includes("CommandIndex");
    // Without a Raft, only the store's name is left. MIT's students may use that name too.
    return /\btype RaftKV\b/.test(all) && !/\btype KVServer\b/.test(all) && !/\bApplyMsg\b/.test(raft);
  },
  names: { make: "Make", start: "Start", message: "ApplyMsg", index: "Index" },
  persister: { saves: ["SaveRaftState", "SaveSnapshot"], copies: false },
  parts: ["persistence", "store"],
  allows: ["resent-commands", "int-commands", "negative-terms", "store-without-raft", "instant-network"],
  unchecked: UNCHECKED_AT_MIT,
  untaken: "raftlab doesn't support your assignments 1 and 2.",
};
