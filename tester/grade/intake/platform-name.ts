/** The names that platforms give to what students hand in. */

/** What such a name says. */
export interface PlatformName {
  platform: "Canvas" | "Moodle";
  /** The student or the team, with a number: `lovelaceada_12345`. */
  owner: string;
  /** The file's name, to which Canvas may have added a version; empty for a folder. */
  file: string;
  isLate: boolean;
  /** Grows with each file that is handed in; 0 where the platform doesn't say. */
  order: number;
  /** It is a text or a link that was typed into the platform, and no file. */
  isText: boolean;
}

/** `Ada Lovelace_40213_assignsubmission_file`, a folder, or the same with a file's name behind it. */
const MOODLE = /^(.+?)_assignsubmission_([a-z]+)_?(.*)$/s;

/** `lovelaceada_LATE_12345_67890_raft.ts`: student, attachment, and the file. */
const CANVAS = /^(?<who>.*?)_(?<late>LATE_)?(?<user>\d+)_(?<attachment>\d+)_(?<file>.+)$/s;
const CANVAS_LATE = /^(?<who>.*?)_(?<late>LATE_)(?<user>\d+)_(?<attachment>\d+)_(?<file>.+)$/s;
/** `team_4_12345_67890_raft.ts`. Canvas leaves a number only at the end of a name. */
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

/** Returns two readings for a name with three numbers in a row: the first may end a team's name, or the last begin a file's. */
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
 * Chooses between two readings. The attachments of one download have similar numbers. If there is none to compare with, a
 * number of up to three digits is a team's.
 */
function likelier([plain, numbered]: readonly PlatformName[], usualOrder: number | undefined): PlatformName {
  if (usualOrder === undefined) return /_\d{1,3}$/.test(plain.owner) && numbered.order > plain.order ? numbered : plain;
  const distance = ({ order }: PlatformName): number => Math.abs(Math.log((order + 1) / (usualOrder + 1)));
  return distance(numbered) < distance(plain) ? numbered : plain;
}

/** Reads the names of one download, as Canvas or Moodle makes them. Other names are left out. */
export function platformNames(names: readonly string[]): ReadonlyMap<string, PlatformName> {
  const all = names.map((name) => ({ name, readings: readingsOf(name) })).filter(({ readings }) => readings.length > 0);
  const orders = all.flatMap(({ readings: [{ order }, other] }) => (other === undefined && order > 0 ? [order] : []));
  const median = orders.sort((a, b) => a - b).at(orders.length >> 1);
  return new Map(
    all.map(({ name, readings }) => [name, readings.length > 1 ? likelier(readings, median) : readings[0]]),
  );
}
