/**
 * Connects a persister to the simulated disk. The persister is either the kit's or the student's copy of the course's, which
 * preserves each edition's behavior and anything the student added. inside/realm/disk.go implements the disk.
 */
import { closerOf, declarationsIn } from "./declarations";
import { afterBrace, replaced, type Change } from "./rewrite";
import { tokensOf, type Token } from "./tokens";

export const PERSISTER_FILE = "persister.go";

/** The extra Go functions that the persister's package needs, in addition to those that every package gets. */
export const PERSISTER_GLUE = `func RaftlabPersister() *Persister {
  ps := MakePersister()
  raftlabRealm.Mount(&ps.raftstate, &ps.snapshot)
  return ps
}
func raftlabSaved(state *[]byte, setsSnapshot bool) { raftlabRealm.Saved(state, setsSnapshot) }
func raftlabSize(bytes []byte) int { return raftlabRealm.SizeOf(bytes) }`;

/** Services compare this size with maxraftstate. SnapshotSize isn't adjusted, because programs use it to allocate buffers. */
const STATE_SIZE = "Persister.RaftStateSize";

/** Whether a file declares a Persister with the same fields for its data as the course's. */
export function hasCourseFields(source: string): boolean {
  const tokens = tokensOf(source);
  const at = tokens.findIndex(({ text }, i) => text === "Persister" && tokens[i + 1]?.text === "struct");
  const fields = at < 0 ? [] : tokens.slice(at + 2, closerOf(tokens, at + 2));
  return ["raftstate", "snapshot"].every((name) => fields.some(({ text }) => text === name));
}

/** Rewrites a persister: each method that sets a field ends with a save, and the state's size is that of its gob encoding. */
export function persisterChanges(tokens: readonly Token[]): Change[] {
  return declarationsIn(tokens).flatMap(({ name, receiver, body = [] }) => {
    if (!name.startsWith("Persister.") || body.length === 0) return [];
    if (name === STATE_SIZE)
      return body.filter(({ text }) => text === "len").map((len) => replaced(len, "raftlabSize"));
    const [state, snapshot] = ["raftstate", "snapshot"].map((field) => isSet(body, receiver!, field));
    if (!state && !snapshot) return [];
    return [afterBrace(body[0], `defer raftlabSaved(&${receiver}.raftstate, ${snapshot})`)];
  });
}

/** Whether `receiver.field` appears on the left of an assignment. */
function isSet(body: readonly Token[], receiver: string, field: string): boolean {
  const text = body.map((token) => token.text).join(" ");
  return new RegExp(` ${receiver} \\. ${field} (, [\\p{L}\\p{N}_., ]+ )?= `, "u").test(text);
}
