/** Recognizes what a line of source code does, by the interface's names and the words that programs usually use. */

export interface CodeAction {
  /** The first pattern that matches any line wins. */
  patterns: readonly RegExp[];
  /** The fraction of the frame above the line. Checks come before an action, and saves and follow-ups after it. */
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

function action(above: number, ...patterns: string[]): CodeAction {
  return { above, patterns: patterns.map((pattern) => new RegExp(pattern, "i")) };
}

function serviceAction(above: number, ...patterns: string[]): CodeAction {
  return { ...action(above, ...patterns), isOfService: true };
}

const VOTE = "voted\\w*|vote|myVote";
const ROLE = "role|state|status|mode|phase";
const MATCH = "match\\w*|acked\\w*";
const LOG = "log|logs|entries";
const NOBODY = "(?:null|nil|undefined|-1|no\\w*)\\b";
const BASE = "\\w*(?:included|snap\\w*)(?:index|idx)|\\w*(?:base|offset)(?:index)?";
const CUTS = String.raw`\b(?:${LOG})(?:\.splice\(|\.length${SET}|\.pop\(|${SET})`;
const CALLS_CUT = String.raw`\.(?:truncate|cut|drop)\w*\(`;
const APPENDS = String.raw`\b(?:${LOG})(?:\.(?:push|append\w*|add)\(|\[.*\]${SET})`;
const HALF = String.raw`/ ?2|\* ?2|2 ?\*|>> ?1`;
const MAJORITY = `majority|quorum|${HALF}`;
const OWN_END = String.raw`\b(?:this|rf|r)\.(?:log\.)?(?:get)?last|logs?\.length`;
const ENCODES = String.raw`JSON\.stringify\(|\.Encode\(`;
const DECODES = String.raw`JSON\.parse\(|\.Decode\(`;
const SEQUENCE = "seq|serial|request\\b|(?:req(?:uest)?|op|command|cmd)_?(?:id|n[ou])|counter|nextId";
const TABLE = "seq|serial|session|dup|seen|last(?!Applied\\b|Included)\\w+|clients";

/** Matches code that consults the duplicate table. */
export const DUPLICATE_TABLE = new RegExp(TABLE, "i");

/** Matches code that reads the end of the server's own log. */
export const END_OF_LOG = new RegExp(OWN_END, "i");

export const ACTIONS = {
  anything: action(0, "."),
  setsTerm: action(0.4, sets("currentTerm"), `(?<!reply|res|response)(?:${sets("term")})`),
  checksTerm: action(0.2, compares("\\bterm\\b")),
  checksVote: action(
    0.55,
    compares(`\\.[#_]?(?:${VOTE})\\b`, "[=!]=="),
    `[!(][\\w.]*\\.[#_]?(?:${VOTE})\\b(?!\\(| = )`,
  ),
  votes: action(0.6, `\\.[#_]?(?:${VOTE}) = (?!${NOBODY})`),
  clearsVote: action(0.6, `\\.[#_]?(?:${VOTE}) = ${NOBODY}`),
  comparesLogs: action(0.4, compares("last\\w*(?:term|index|idx)"), compares("last\\w*term", "[=!]==")),
  passesLog: action(0.4, "\\w\\([^()]*\\.last\\w*term"),
  describesLog: action(0.5, "last\\w*Term ?[:=] ", "lastLogTerm"),
  campaigns: action(0.2, `\\.[#_]?(?:${ROLE}) = \\S*candidate`, "term(?:\\+\\+| \\+= 1| ?\\+ ?1)"),
  countsVotes: action(0.8, `(?:vote|grant|count|tally|yes).*(?:${MAJORITY})`, MAJORITY),
  halves: action(0.6, `^(?=.*(?:length|size|count|peers|\\bn\\b)).*(?:${HALF})(?!\\d)`),
  leads: action(0.2, `\\.[#_]?(?:${ROLE}) = \\S*leader`),
  follows: action(0.4, `\\.[#_]?(?:${ROLE}) = \\S*follower`),
  resetsTimer: action(
    0.5,
    "(?:reset|restart|arm|schedule)\\w*(?:time|election|deadline)\\w*\\(.*\\)(?!:| \\{)",
    "elect\\w*\\.Reset\\(",
    "\\.\\w+ = time\\.Now\\(\\)",
  ),
  setsTimeout: action(
    0.6,
    "(?:election|deadline).* = .*(?:setTimeout|now\\()",
    "Math\\.random|\\brand\\.(?:Int|Float)",
  ),
  draws: action(0.6, "Math\\.random|\\brand\\.(?:Int|Float)"),
  pacesHeartbeats: action(
    0.7,
    "(?:setTimeout|setInterval|sleep|now|time\\.After|NewTicker|Reset)\\((?!\\) [<>]).*beat",
    "beat.*set(?:Timeout|Interval)",
  ),
  sends: action(0.4, "\\.call[(<]"),
  buildsAppend: action(0.5, "prev\\w*Term ?[:=] ", "prevLogTerm,"),
  offersEntries: action(0.5, "entries ?[:=] .*(?:slice|from)\\w*\\(", "entries.*log\\w*\\[.*:.*\\]|log\\w*\\[.*:\\]"),
  tellsCommit: action(0.7, "leaderCommit(?::| =) "),
  tellsOtherCommit: action(0.7, "leaderCommit(?::| =) (?!.*commit|number)"),
  checksPrevious: action(
    0.4,
    compares("prev\\w*Term", "[=!]=="),
    "return .*term.* === term",
    compares("prev\\w*(?:Index|Idx)"),
    "if .*prev",
  ),
  cutsLog: action(0.6, CALLS_CUT, CUTS, "this\\.\\w+\\.length = (?!0)"),
  changesLog: action(0.5, APPENDS, CALLS_CUT, CUTS),
  readsEntries: action(0.1, "(?:for|if) .*entries|entries\\.(?:forEach|find)"),
  setsMatch: action(0.75, sets(MATCH)),
  assumesMatch: action(0.6, `^(?!.*\\bme\\])(?:.*?)(?:${sets(MATCH)})[^;]*(?:${OWN_END}|\\.next)`),
  setsNext: action(0.65, sets("next\\w*")),
  backsUp: action(0.6, `(?:${sets("next\\w*")}).*(?:reply|conflict|hint|- ?1)|next.*--`),
  copiesCommit: action(0.5, "commit\\w* = [\\w.]*leaderCommit;?\\s*$"),
  commits: action(0.75, sets("commit\\w*")),
  countsCopies: action(0.5, `(?:${MATCH}).*(?:>=|sort)`, MAJORITY),
  readsMatches: action(0.3, `(?:${MATCH}).*(?:>=|sort)|(?:map|filter)\\(.*(?:${MATCH})|\\.sort\\(`),
  readsCommit: action(0.3, compares("leaderCommit"), "min\\(.*commit"),
  applies: action(0.6, "apply\\w*(?:\\.send\\(| <- )"),
  encodes: action(0.4, ENCODES, "persister\\.save\\("),
  saves: action(0.7, "persister\\.save\\w*\\("),
  choosesSnapshot: action(0.3, `if .*(?:next|prev)[^&|;]*${ORDER}[^&|;]*(?:${BASE})`),
  decodes: action(0.1, DECODES, "readRaftState\\("),
  compacts: action(0.5, "\\.(?:compact|trim|discard|reset(?!\\w*(?:time|elect|dead)))\\w*\\([^)]", sets(BASE)),
  buildsInstall: action(0.5, "lastIncludedTerm(?::| =) "),

  checksDuplicate: serviceAction(0.3, compares(SEQUENCE)),
  recordsRequest: serviceAction(0.6, `(?:${TABLE})\\w*(?:\\.(?:set|add)\\(|\\[.*\\] = )`),
  writes: serviceAction(0.55, "\\+=? [\\w.]*value|value \\+ ", "\\.set\\([\\w.]*key|key\\] = "),
  reads: serviceAction(0.6, "\\.get\\([\\w.]*key|key\\]"),
  starts: serviceAction(0.1, "\\.start\\("),
  wakes: serviceAction(0.15, "(?:wait|pending|notif|resolver|callback|chan)\\w*(?:\\.get\\(|\\[)"),
  takesSnapshot: serviceAction(0.6, "raftStateSize\\(", "maxRaftState [<>=!]"),
  encodesService: serviceAction(0.6, ENCODES),
  decodesService: serviceAction(0.2, DECODES),
  receivesSnapshot: serviceAction(0.2, "(?:if|case) .*snapshot"),
  boots: serviceAction(0.2, "new Raft\\(|raft\\.Make\\("),
  asks: serviceAction(0.4, "\\.call[(<]"),
  numbers: serviceAction(0.4, `\\+\\+[\\w.#]*(?:${SEQUENCE})|(?:${SEQUENCE})\\w*(?:\\+\\+| \\+= )`, SEQUENCE),
} satisfies Record<string, CodeAction>;

export type ActionName = keyof typeof ACTIONS;
