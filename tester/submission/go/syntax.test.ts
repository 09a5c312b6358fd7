import { respelled } from "./syntax";

test.each([
  ["\tif (a || b) && c == d {", "\tif ((a || b) && c == d) {"],
  ["\t} else if n := len(rf.log); n != 0 {", "\t} else if (n = rf.log.length; n != 0) {"],
  ["\tfor !rf.killed() {", "\twhile (!rf.killed()) {"],
  ["\tfor i := range rf.peers {", "\tfor i = range rf.peers {"],
  ["\trf.log = append(rf.log, entry)", "\trf.log.push(entry)"],
  ["\trf.log = append(rf.log[:i], entry)", "\trf.log = append(rf.log[:i], entry)"],
])("%s is respelled", (go, respelling) => expect(respelled(go)).toBe(respelling));

test.each(["if (a === b) {", "if (a) return {", "for (const peer of peers) {", "for await (const each of all) {"])(
  "%s is TypeScript, and stays",
  (code) => expect(respelled(code)).toBe(code),
);
