/**
 * The editions of MIT's 6.824 and 6.5840 from 2020 to 2026.
 *
 * A module with another name than the course's works too. Some editions differ only in the course's tester,
 * `config.go`. If a submission lacks that file:
 *
 * - The edition of 2022 counts as 2021, and so does a Raft of 2023 or 2024 that has `CondInstallSnapshot`.
 * - A Raft without `Snapshot` counts as 2020 and gets no grade in 2D, unless its module is `6.5840`. With a `config.go`
 *   that calls the method, it fails 2D instead.
 *
 * MIT's tester often misses the bugs in {@link UNCHECKED_AT_MIT}. For example, it rejects a wrong term from `Start`
 * only after five tries. The other laws end a run. This is how MIT's tester treats them:
 *
 * - Two leaders in a term: it checks that whenever it looks for a leader.
 * - Two commands at an index, or in Lab 2 a skipped entry: it checks each applied entry.
 * - `Start` returns a wrong index, or accepts on a follower: it expects consecutive indices, and waits for the command
 *   at its index.
 * - A snapshot is changed, or has the wrong index: it decodes each one, and compares its index.
 * - An election, a commit or a clerk's answer without a majority: it checks that in the tests that cut off a minority.
 * - A history that isn't linearizable: it checks that in most tests of the store.
 * - A panic, a deadlock or endless work: it crashes, or runs out of time.
 * - A crash loses a term that the server has replied in, or a server wins one term twice: it sees only the rare harm,
 *   such as two leaders.
 * - A server keeps working after `Kill`: it doesn't check that, and by default neither does raftlab.
 */
import { asksToInstall, takesSnapshots, UNCHECKED_AT_MIT, type SkeletonClues, type Skeleton } from "./skeleton";

const OLDER_SAVES = ["SaveRaftState", "SaveStateAndSnapshot"];

/** The course changed its number, and with it the name of its module, in 2023. */
const hasNewNumber = ({ all }: SkeletonClues): boolean => all.includes('"6.5840/');

const mit2020: Skeleton = {
  title: "MIT 6.824 of 2020",
  // It has relative imports, and leaves snapshots to the store. Other courses have put it in a module.
  fits: (clues) =>
    clues.all.includes('"../labrpc"') || (clues.raft !== "" && !takesSnapshots(clues) && !hasNewNumber(clues)),
  names: { make: "Make", start: "Start", message: "ApplyMsg", index: "CommandIndex" },
  persister: { saves: OLDER_SAVES, copies: false },
  parts: ["persistence", "store", "store-snapshots"],
  allows: ["instant-network"],
  unchecked: UNCHECKED_AT_MIT,
  untaken: "raftlab doesn't support MapReduce, the single key/value server of 2024, or the shard labs before 2025.",
};

/**
 * The student's files are the same in 2021 and 2022. Only the tester of 2022 decodes the saved snapshot, in
 * `ingestSnap`.
 */
const mit2021: Skeleton = {
  ...mit2020,
  title: "MIT 6.824 of 2021",
  series: "MIT 6.824 and 6.5840 of 2021 to 2024",
  fits: (clues) =>
    !/\bingestSnap\b/.test(clues.tester) && (/\bCondInstallSnapshot\b/.test(clues.raft) || !hasNewNumber(clues)),
  persister: { saves: OLDER_SAVES, copies: true },
  parts: [...mit2020.parts, "snapshots"],
  allows: ["instant-network", "wrapped-snapshots"],
};

const mit2022: Skeleton = {
  ...mit2021,
  title: "MIT 6.824 of 2022",
  fits: (clues) => !hasNewNumber(clues) && asksToInstall(clues),
  allows: ["instant-network"],
};

const mit2023: Skeleton = {
  ...mit2022,
  title: "MIT 6.5840 of 2023",
  fits: () => true,
  persister: { saves: ["Save"], copies: true },
  installsAtOnce: true,
};

/** Only comments such as "Your code here (3A)" tell this edition from that of 2023. */
const mit2024: Skeleton = {
  ...mit2023,
  title: "MIT 6.5840 of 2024",
  fits: ({ commented }) => commented.split(/\b3[A-D]\b/).length > commented.split(/\b2[A-D]\b/).length,
  numbering: 2024,
};

/** The edition of 2026 has no `Kill` and other constructors. The build follows what the submission declares. */
const mit2025: Skeleton = {
  title: "MIT 6.5840 of 2025 and 2026",
  // If the Raft code gives no clue, use the name of its folder.
  fits: ({ raft, folder }) => /"[^"\n]*\/tester1"/.test(raft) || (folder === "raft1" && !/\bApplyMsg\b/.test(raft)),
  names: mit2020.names,
  persister: { folder: "tester1", saves: ["Save"], copies: true },
  parts: ["persistence", "snapshots", "services"],
  allows: ["instant-network"],
  unchecked: UNCHECKED_AT_MIT,
  installsAtOnce: true,
  numbering: 2025,
  untaken: "raftlab doesn't support MapReduce, your Lab 1.",
};

/** The last one fits any submission. */
export const MIT: readonly Skeleton[] = [mit2025, mit2020, mit2021, mit2022, mit2024, mit2023];
