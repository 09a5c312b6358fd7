/** Recognizes what a line of source code does, by the interface's names and the words that programs usually use. */

export interface Deed {
  /** The first pattern that matches any line wins. */
  patterns: readonly RegExp[];
  /** The fraction of the frame above the line. Checks come before a deed, and saves and follow-ups after it. */
  above: number;
  isOfService?: true;
}

const SET = String.raw`\s*(?:[-+|?]{0,2}=(?![=>])|\+\+|--)`;
const ORDER = String.raw`\s[<>]=?\s`;

/** Matches a change to a field, or to one of its elements. */
function sets(name: string): string {
  return String.raw`\.[#_]?(?:${name})(?:(?:\[[^\]]*\])?${SET}|\.set\()|\+\+[\w.]*\.[#_]?(?:${name})\b|^\s*(?:${name})${SET}`;
}

function compares(name: string, operator = ORDER): string {
  return `(?:${name})[^&|;]*${operator}|${operator}[^&|;]*(?:${name})`;
}

function deed(above: number, ...patterns: string[]): Deed {
  return { above, patterns: patterns.map((pattern) => new RegExp(pattern, "i")) };
}

function serviceDeed(above: number, ...patterns: string[]): Deed {
  return { ...deed(above, ...patterns), isOfService: true };
}

const VOTE = "voted\\w*|vote|myVote";
const ROLE = "role|state|status|mode|phase";
const MATCH = "match\\w*|acked\\w*";
const LOG = "log|logs|entries";
const NOBODY = "(?:null|undefined|-1|no\\w*)\\b";
const BASE = "\\w*(?:included|snap\\w*)(?:index|idx)|\\w*(?:base|offset)(?:index)?";
const CUTS = String.raw`\b(?:${LOG})(?:\.splice\(|\.length${SET}|\.pop\(|${SET})`;
const CALLS_CUT = String.raw`\.(?:truncate|cut|drop)\w*\(`;
const APPENDS = String.raw`\b(?:${LOG})(?:\.(?:push|append\w*|add)\(|\[.*\]${SET})`;
const HALF = String.raw`/ 2|\* 2|2 \*|>> 1`;
const MAJORITY = `majority|quorum|${HALF}`;
const SEQUENCE = "seq|serial|request\\b|(?:req(?:uest)?|op|command|cmd)_?(?:id|n[ou])|counter|nextId";
const TABLE = "seq|serial|session|dup|seen|last(?!Applied\\b|Included)\\w+|clients";

/** Matches code that consults the duplicate table. */
export const DUPLICATE_TABLE = new RegExp(TABLE, "i");

export const DEEDS = {
  anything: deed(0, "."),
  setsTerm: deed(0.4, sets("currentTerm"), `(?<!reply|res|response)(?:${sets("term")})`),
  checksTerm: deed(0.2, compares("\\bterm\\b")),
  checksVote: deed(0.55, compares(`\\.[#_]?(?:${VOTE})\\b`, "[=!]=="), `[!(][\\w.]*\\.[#_]?(?:${VOTE})\\b(?!\\(| = )`),
  votes: deed(0.6, `\\.[#_]?(?:${VOTE}) = (?!${NOBODY})`),
  clearsVote: deed(0.6, `\\.[#_]?(?:${VOTE}) = ${NOBODY}`),
  comparesLogs: deed(0.4, compares("last\\w*(?:term|index|idx)"), compares("last\\w*term", "[=!]==")),
  passesLog: deed(0.4, "\\w\\([^()]*\\.last\\w*term"),
  describesLog: deed(0.5, "last\\w*Term ?[:=] ", "lastLogTerm"),
  campaigns: deed(0.2, `\\.[#_]?(?:${ROLE}) = \\S*candidate`, "term(?:\\+\\+| \\+= 1| \\+ 1)"),
  countsVotes: deed(0.8, `(?:vote|grant|count|tally|yes).*(?:${MAJORITY})`, MAJORITY),
  halves: deed(0.6, `^(?=.*(?:length|size|count|peers|\\bn\\b)).*(?:${HALF})(?!\\d)`),
  leads: deed(0.2, `\\.[#_]?(?:${ROLE}) = \\S*leader`),
  follows: deed(0.4, `\\.[#_]?(?:${ROLE}) = \\S*follower`),
  resetsTimer: deed(0.5, "(?:reset|restart|arm|schedule)\\w*(?:time|election|deadline)\\w*\\(.*\\)(?!:| \\{)"),
  setsTimeout: deed(0.6, "(?:election|deadline).* = .*(?:setTimeout|now\\()", "Math\\.random"),
  pacesHeartbeats: deed(
    0.7,
    "(?:setTimeout|setInterval|sleep|now)\\((?!\\) [<>]).*beat",
    "beat.*set(?:Timeout|Interval)",
  ),
  sends: deed(0.4, "\\.call[(<]"),
  buildsAppend: deed(0.5, "prev\\w*Term ?[:=] ", "prevLogTerm,"),
  offersEntries: deed(0.5, "entries ?[:=] .*(?:slice|from)\\w*\\("),
  tellsCommit: deed(0.7, "leaderCommit: "),
  tellsOtherCommit: deed(0.7, "leaderCommit: (?!.*commit|number)"),
  checksPrevious: deed(
    0.4,
    compares("prev\\w*Term", "[=!]=="),
    "return .*term.* === term",
    compares("prev\\w*(?:Index|Idx)"),
    "if .*prev",
  ),
  cutsLog: deed(0.6, CALLS_CUT, CUTS),
  changesLog: deed(0.5, APPENDS, CALLS_CUT, CUTS),
  readsEntries: deed(0.1, "(?:for|if) .*entries|entries\\.(?:forEach|find)"),
  setsMatch: deed(0.75, sets(MATCH)),
  assumesMatch: deed(
    0.6,
    `^(?!.*\\bme\\])(?:.*?)(?:${sets(MATCH)})[^;]*(?:this\\.(?:log\\.)?last|log\\.length|\\.next)`,
  ),
  setsNext: deed(0.65, sets("next\\w*")),
  backsUp: deed(0.6, `(?:${sets("next\\w*")}).*(?:reply|conflict|hint|- 1)|next.*--`),
  copiesCommit: deed(0.5, "commit\\w* = [\\w.]*leaderCommit;"),
  commits: deed(0.75, sets("commit\\w*")),
  countsCopies: deed(0.5, `(?:${MATCH}).*(?:>=|sort)`, MAJORITY),
  readsMatches: deed(0.3, `(?:${MATCH}).*(?:>=|sort)|(?:map|filter)\\(.*(?:${MATCH})|\\.sort\\(`),
  readsCommit: deed(0.3, compares("leaderCommit"), "min\\(.*commit"),
  applies: deed(0.6, "apply\\w*\\.send\\("),
  setsApplied: deed(0.5, sets("\\w*applied\\w*")),
  encodes: deed(0.4, "JSON\\.stringify\\(", "persister\\.save\\("),
  decodes: deed(0.1, "JSON\\.parse\\(", "readRaftState\\("),
  compacts: deed(0.5, "\\.(?:compact|trim|discard|reset(?!\\w*(?:time|elect|dead)))\\w*\\([^)]", sets(BASE)),
  buildsInstall: deed(0.5, "lastIncludedTerm: "),

  checksDuplicate: serviceDeed(0.3, compares(SEQUENCE)),
  recordsRequest: serviceDeed(0.6, `(?:${TABLE})\\w*(?:\\.(?:set|add)\\(|\\[.*\\] = )`),
  writes: serviceDeed(0.55, "\\+=? [\\w.]*value|value \\+ ", "\\.set\\([\\w.]*key|key\\] = "),
  reads: serviceDeed(0.6, "\\.get\\([\\w.]*key|key\\]"),
  starts: serviceDeed(0.1, "\\.start\\("),
  wakes: serviceDeed(0.15, "(?:wait|pending|notif|resolver|callback|chan)\\w*(?:\\.get\\(|\\[)"),
  takesSnapshot: serviceDeed(0.6, "raftStateSize\\(", "maxRaftState [<>=!]"),
  encodesService: serviceDeed(0.6, "JSON\\.stringify\\("),
  decodesService: serviceDeed(0.2, "JSON\\.parse\\("),
  receivesSnapshot: serviceDeed(0.2, "(?:if|case) .*snapshot"),
  boots: serviceDeed(0.2, "new Raft\\("),
  asks: serviceDeed(0.4, "\\.call[(<]"),
  numbers: serviceDeed(0.4, `\\+\\+[\\w.#]*(?:${SEQUENCE})|(?:${SEQUENCE})\\w*(?:\\+\\+| \\+= )`, SEQUENCE),
} satisfies Record<string, Deed>;

export type DeedName = keyof typeof DEEDS;
