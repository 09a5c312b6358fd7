/**
 * Collects the evidence of docs/instructors/trust.md:
 *
 *   node .raftlab/trust.js run [NAME]    runs the campaigns that this kit still lacks, or those whose names begin so
 *   node .raftlab/trust.js left [NAME]   lists them
 *   node .raftlab/trust.js page          takes in what campaigns have written, and writes the page
 *   node .raftlab/trust.js next SERIES   tells the seeds of the next campaign of `classic` or `weekend`, and then its programs
 */
import "../../../tester/load-course";
import { spawnSync } from "node:child_process";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { kitIdentity } from "../../../tester/run/kit-identity";
import { EXIT } from "../../../tester/run/outcome";
import { CAMPAIGNS, campaignsLeft, RESULTS, type Campaign } from "./campaigns";
import { nextOfClassic } from "./classic";
import { EvidenceFolder } from "./evidence";
import { nextOfWeekend } from "./right";
import { aligned } from "../bank/matrix/table";
import { trustPage } from "./trust-page";

const evidence = new EvidenceFolder(join(kitRoot(), "solutions-private", "evidence"));
const kit = kitIdentity().hash.slice(0, 12);

const resultOf = (name: string): string => join(kitRoot(), RESULTS, `${name}.json`);

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

function writePage(): void {
  const others = evidence.take(join(kitRoot(), RESULTS), kit);
  if (others.length > 0) say(`These come from another kit than ${kit}, and are left out: ${others.join(", ")}`);
  writeFileSync(join(kitRoot(), "docs", "trust.md"), trustPage(evidence, kit, new Date().toISOString().slice(0, 10)));
}

function left(only: string): Campaign[] {
  return campaignsLeft((name) => evidence.kitOf(name) === kit, only, existsSync(resultOf("matrix")));
}

function leftText(campaigns: readonly Campaign[]): string {
  const hours = campaigns.reduce((sum, { minutes }) => sum + minutes, 0) / 60;
  return `Campaigns left for kit ${kit}: ${campaigns.length}, about ${hours.toFixed(1)} hours on two cores.`;
}

/** A campaign that finds a survivor or a false alarm is evidence, too: only one without a result ends the series. */
function run(only: string): number {
  let code: number = EXIT.pass;
  for (const { name, command } of left(only)) {
    // One command may do several campaigns.
    if (evidence.kitOf(name) === kit) continue;
    say(`${leftText(left(only))}\n${command}`);
    rmSync(resultOf(name), { force: true });
    if (spawnSync(command, { shell: true, stdio: "inherit", cwd: kitRoot() }).status !== 0) code = EXIT.fail;
    if (!existsSync(resultOf(name))) return EXIT.unknown;
    writePage();
  }
  say(leftText(left("")));
  return code;
}

function main(verb: string, word = ""): number {
  if (verb === "page") writePage();
  else if (verb === "next" && word === "classic") say(nextOfClassic(evidence.all("classic-"), kit).join(" "));
  else if (verb === "next") say(nextOfWeekend(evidence.all("right-from-"), kit));
  else if (!CAMPAIGNS.some(({ name }) => name.startsWith(word))) {
    say(`No campaign begins with "${word}". make trust-left lists them.`);
    return EXIT.fail;
  } else if (verb === "run") return run(word);
  else
    say([...aligned(left(word).map(({ name, minutes }) => [name, `${minutes} min`])), leftText(left(word))].join("\n"));
  return EXIT.pass;
}

process.exitCode = main(process.argv[2], process.argv[3]);
