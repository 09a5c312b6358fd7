/**
 * Runs wrong programs as real processes under torture, each until it is caught and for at most a minute. It resumes.
 *
 *   node .raftlab/live-bank.js FILE [COUNT]
 */
import "../../../../tester/load-course";
import { allMutants } from "../../../programs/bank";
import { resumed } from "../resumed";
import { canBeTortured, torture } from "./tortured";

const MINUTES = 1;
/** Each cluster needs about half a core, and late timers hide mistakes. */
const AT_ONCE = 2;

async function main(file: string, count: number): Promise<void> {
  const chosen = new Map(allMutants.filter(canBeTortured).map((mutant) => [mutant.name, mutant]));
  const names = [...chosen.keys()].slice(0, count);
  const all = await resumed(file, names, (name, signal) => torture(chosen.get(name)!, MINUTES, signal), AT_ONCE);
  const caught = all.flatMap((each) => each.caught ?? []);
  const same = all.filter(({ isSameAgain }) => isSameAgain).length;
  const named = (naming: string): number => caught.filter((each) => each.naming === naming).length;
  process.stdout.write(
    `${caught.length} of ${all.length} wrong programs were caught within ${MINUTES * 60} s. ${same} records replay byte for byte.\n` +
      `The planted rule is named for ${named("right")}, another that is broken too for ${named("too")}, none for ${named("silent")}, and a wrong one for ${named("wrong")}.\n`,
  );
  const missed = all.filter((each) => each.caught === undefined).map(({ name }) => name);
  if (missed.length > 0) process.stdout.write(`Not caught: ${missed.join(", ")}.\n`);
}

void main(process.argv[2], Number(process.argv[3] ?? Infinity));
