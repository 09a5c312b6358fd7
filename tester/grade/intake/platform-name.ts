/** Parses the file names that Canvas and Moodle give to submissions. */

export interface PlatformName {
  platform: "Canvas" | "Moodle" | "Blackboard" | "Brightspace";
  /** The login or the name within `owner`, if the platform surrounds it with other text. */
  author?: string;
  /** The start that the names of one attempt share, if the platform marks attempts. */
  attempt?: string;
  /** The student or the team, with a number: `lovelaceada_12345`. */
  owner: string;
  /** The file's name, possibly with a version suffix from Canvas. Empty for a folder. */
  file: string;
  isLate: boolean;
  /** Increases with each upload. It is 0 or NaN if the platform gives no order. */
  order: number;
  /** Each way to read the date in the name. It has no time zone, so these are milliseconds as if it were in UTC. */
  datesMs?: readonly number[] | undefined;
  /** True if the entry is text or a link that was typed into the platform, rather than an uploaded file. */
  isText: boolean;
}

const ACCOUNTS: Readonly<Record<PlatformName["platform"], RegExp>> = {
  Canvas: /(?<!^anon)_(\d+)$/,
  Moodle: /_([1-9]\d*)$/,
  Blackboard: /^(.+)_\d{4}(?:-\d\d){5}/,
  Brightspace: /^(\d+-\d+) - /,
};

/** Returns the part of a submission's or an owner's name that outlasts a new attempt and a change of name. */
export function accountIn(name: string, platform: PlatformName["platform"] | undefined): string | undefined {
  return platform && ACCOUNTS[platform].exec(name)?.[1];
}

/** Matches a folder such as `Ada Lovelace_40213_assignsubmission_file`, optionally followed by a file name. */
const MOODLE = /^(.+?)_assignsubmission_([a-z]+)_?(.*)$/s;

/** Matches `lovelaceada_LATE_12345_67890_raft.ts`: the student, the user id, the attachment id and the file. */
const CANVAS = /^(?<who>.*?)_(?<late>LATE_)?(?<user>\d+)_(?<attachment>\d+)_(?<file>.+)$/s;
const CANVAS_LATE = /^(?<who>.*?)_(?<late>LATE_)(?<user>\d+)_(?<attachment>\d+)_(?<file>.+)$/s;
/** Matches `team_4_12345_67890_raft.ts`, where the team's name ends with a number. */
const CANVAS_NUMBERED = /^(?<who>.*?_\d+)_(?<user>\d+)_(?<attachment>\d+)_(?<file>.+)$/s;
/** `LATE_anon_k3ZpQ_67890_raft.ts`, from anonymous grading. */
const CANVAS_ANONYMOUS = /^(?<late>LATE_)?(?<who>anon)_(?<user>[A-Za-z0-9]{5})_(?<attachment>\d+)_(?<file>.+)$/s;
const CANVAS_TEXT = /^(?<late>LATE_)?(?<who>.+?)_(?:LATE_)?(?<user>\d+|(?<=anon_)\w{5})_(?<file>text|link)\.html$/s;

function canvasName(pattern: RegExp, name: string): PlatformName | undefined {
  const groups = pattern.exec(name)?.groups as Partial<Record<string, string>> | undefined;
  if (groups === undefined) return undefined;
  const { who, late, user, attachment = "0", file = "" } = groups;
  const isText = pattern === CANVAS_TEXT;
  return {
    platform: "Canvas",
    owner: `${who}_${user}`,
    file,
    isLate: late !== undefined,
    order: Number(attachment),
    isText,
  };
}

/**
 * Returns a name's possible parses. With three numbers in a row, one belongs either to the team's name or to the
 * file's.
 */
function readingsOf(name: string): PlatformName[] {
  const [, owner, plugin, file] = MOODLE.exec(name) ?? [];
  if (owner !== undefined)
    return [{ platform: "Moodle", owner, file, isLate: false, order: 0, isText: plugin !== "file" }];
  const certain = canvasName(CANVAS_ANONYMOUS, name) ?? canvasName(CANVAS_LATE, name);
  if (certain !== undefined) return [certain];
  const plain = canvasName(CANVAS, name);
  if (plain === undefined) return [canvasName(CANVAS_TEXT, name) ?? []].flat();
  return /^\d+_./s.test(plain.file) ? [plain, canvasName(CANVAS_NUMBERED, name)!] : [plain];
}

/**
 * Picks the parse whose attachment id is closer to the typical one in this download. If the download has no unambiguous
 * ids, a number of up to three digits is taken as part of the team's name.
 */
function likelier([plain, numbered]: readonly PlatformName[], usualOrder: number | undefined): PlatformName {
  if (usualOrder === undefined) return /_\d{1,3}$/.test(plain.owner) && numbered.order > plain.order ? numbered : plain;
  const distance = ({ order }: PlatformName): number => Math.abs(Math.log((order + 1) / (usualOrder + 1)));
  return distance(numbered) < distance(plain) ? numbered : plain;
}

/** Parses the Canvas and Moodle file names in one download, and skips all other names. */
export function platformNames(names: readonly string[]): ReadonlyMap<string, PlatformName> {
  const all = names.map((name) => ({ name, readings: readingsOf(name) })).filter(({ readings }) => readings.length > 0);
  const orders = all.flatMap(({ readings: [{ order }, other] }) => (other === undefined && order > 0 ? [order] : []));
  const median = orders.sort((a, b) => a - b).at(orders.length >> 1);
  return new Map(
    all.map(({ name, readings }) => [name, readings.length > 1 ? likelier(readings, median) : readings[0]]),
  );
}
