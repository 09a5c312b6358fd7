/** The Raft project of CMU's 15-440: elections and the log, without a persister. */
import { UNCHECKED_AT_MIT, type Skeleton } from "./skeleton";

const RPC = "github.com/cmu440/rpc";

/** The editions differ only in their names. In each, `GetState` first returns the server's own number. */
function edition(title: string, make: string, start: string, kill: string, message: string): Skeleton {
  return {
    title,
    fits: ({ raft }) => raft.includes(`"${RPC}"`),
    names: { make, start, message, index: "Index" },
    rpc: RPC,
    adapter: `
type peer struct{ rf *raft.Raft }

func adapted(peers []*labrpc.ClientEnd, me int, _ struct{}, applyCh chan raft.${message}) peer {
	return peer{raft.${make}(peers, me, applyCh)}
}

func (p peer) Start(command any) (int, int, bool) { return p.rf.${start}(command) }
func (p peer) GetState() (int, bool)              { _, term, isLeader := p.rf.GetState(); return term, isLeader }
func (p peer) Kill()                              { p.rf.${kill}() }
func (p peer) RaftlabAdapts() any                 { return p.rf }`,
    parts: [],
    allows: ["resent-commands", "int-commands", "negative-terms"],
    unchecked: UNCHECKED_AT_MIT,
    untaken: "raftlab tests only your Raft project, as Labs 2A and 2B.",
  };
}

const older = edition("CMU 15-440 with Make and Start", "Make", "Start", "Kill", "ApplyMsg");

export const CMU: readonly Skeleton[] = [
  { ...older, fits: (clues) => older.fits(clues) && /\bfunc Make\(/.test(clues.raft) },
  edition("CMU 15-440", "NewPeer", "PutCommand", "Stop", "ApplyCommand"),
];
