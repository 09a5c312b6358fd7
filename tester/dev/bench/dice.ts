/** What drawing costs: each run once more with all its draws read from a list, which is cheaper than any generator. */
import type { LoadedProgram } from "../../engine/realm/realm";
import { runOnce } from "../../run/run";
import type { Scenario } from "../../course/scenario";
import { BLOCK_WORDS, drawBlock, type Key } from "../../engine/sim/chacha";
import { Randomness, Stream, type Dice } from "../../engine/sim/random";
import { spreadOf, type Spread } from "./spread";

/** What a run drew, in order. */
interface Draws {
  words: number[];
  dice: Dice[];
}

/** The methods that draw, without their `private`. */
interface DrawsWords {
  next(): number;
}
interface DrawsDice {
  keyOf(name: string): Key;
  dice(node: number, incarnation: number): Dice;
}

/** Blocks that a realm is given, so that it draws none itself: minutes of election timers. */
const REALM_BLOCKS = 512;

/** As the kit draws, noting that, or from a list. One function for both, so that V8 compiles it once. */
let noted: Draws | undefined;
let list: Draws | undefined;
let nextWord = 0;
let nextDice = 0;

function interceptDraws(): void {
  const stream = Stream.prototype as unknown as DrawsWords;
  const randomness = Randomness.prototype as unknown as DrawsDice;
  const { next } = stream;
  const { keyOf, dice } = randomness;
  const noKey: Key = new Int32Array();
  stream.next = function () {
    if (list !== undefined) return list.words[nextWord++];
    const word = next.call(this);
    noted?.words.push(word);
    return word;
  };
  randomness.keyOf = function (name) {
    return list === undefined ? keyOf.call(this, name) : noKey;
  };
  randomness.dice = function (node, incarnation) {
    if (list !== undefined) return list.dice[nextDice++];
    const drawn = dice.call(this, node, incarnation);
    noted?.dice.push({ ...drawn, words: wordsOf(drawn) });
    return drawn;
  };
}

/** The beginning of a realm's stream, as {@link Dice} has it, and far more of it. */
function wordsOf({ key }: Dice): string {
  const bytes = Buffer.from(key, "hex");
  const words = Int32Array.from({ length: bytes.length / 4 }, (_, i) => bytes.readInt32LE(4 * i));
  const block = new Int32Array(BLOCK_WORDS);
  let text = "";
  for (let counter = 0; counter < REALM_BLOCKS; counter++) {
    drawBlock(block, words, counter, 0, 0, 0);
    for (const word of block) text += String.fromCharCode(word & 0xffff, word >>> 16);
  }
  return text;
}

/** A scenario, and the program that it runs. */
export type Run = [LoadedProgram, Scenario];

/** Pairs of each scenario, after one that warms it up. Which of a pair comes first takes turns. */
const PAIRS = 4;

/** CPU time of a run, over that of the same run from a list. The spread is over scenarios, each with its median. */
export async function diceFigure(runs: readonly Run[]): Promise<Spread> {
  interceptDraws();
  const ratios: number[] = [];
  for (const run of runs) ratios.push(await ratioOf(run));
  return spreadOf(ratios);
}

async function ratioOf([program, scenario]: Run): Promise<number> {
  const once = async (from?: Draws): Promise<{ cpuMs: number; traceHash: string }> => {
    [list, nextWord, nextDice] = [from, 0, 0];
    const { outcome } = await runOnce(program, scenario, 1, "");
    list = undefined;
    return outcome;
  };
  const draws: Draws = { words: [], dice: [] };
  noted = draws;
  const { traceHash } = await once();
  noted = undefined;
  if ((await once(draws)).traceHash !== traceHash) throw new Error(`${scenario.name}: another run from the same draws`);
  const ratios: number[] = [];
  for (let pair = 0; pair < PAIRS; pair++) {
    const order = pair % 2 === 0 ? [undefined, draws] : [draws, undefined];
    const [first, second] = [await once(order[0]), await once(order[1])].map(({ cpuMs }) => cpuMs);
    ratios.push(pair % 2 === 0 ? first / second : second / first);
  }
  return spreadOf(ratios).median;
}
