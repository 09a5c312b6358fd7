import { KitError } from "../../../../tester/base/fault";
import { buildProgram } from "../../../programs/build";
import type { Changed } from "../../../programs/change";
import { nameOfCell } from "./cell";
import type { Part } from "./part";
import { play, type RunSettings, type Played } from "./runner";
import { joined } from "./tally";
import { isOver } from "./until";

/**
 * Runs one program's parts without a journal, and returns their combined result, or `undefined` after an interrupt.
 *
 * @throws KitError if the kit itself failed in a run, since that run says nothing about the program
 */
export async function playParts(
  changed: Changed,
  parts: readonly Part[],
  settings: RunSettings,
): Promise<Played | undefined> {
  const all: Played[] = [];
  for (const { role, runs } of parts) {
    const played = await play(await buildProgram(changed, role), runs, settings);
    if (played === undefined || settings.signal.aborted) return undefined;
    const broken = played.cells.find(({ fault }) => fault !== undefined);
    if (broken !== undefined) throw new KitError(`${changed.name} in ${nameOfCell(broken)}, ${broken.fault}`);
    all.push(played);
    if (isOver(played, settings.until)) break;
  }
  return joined(all);
}
