/** docs/instructors/trust.md, from the evidence. */
import { enginesSection } from "../engines/report";
import { oracleSection } from "../oracle/report";
import { allMutants, bankOf, otherProtocols } from "../../programs/bank";
import { CAMPAIGNS } from "./campaigns";
import { classicSection } from "./classic";
import { caught, caughtRows, isReported, seedsText, type EvidenceFolder, type Wrong } from "./evidence";
import { fakesSection } from "../bank/faked";
import { gainSection } from "../bank/studies/gain";
import { seconds, share, table, thousands } from "../bank/markdown";
import { medianOf } from "../../../tester/grade/pages/distribution";
import { isOwed } from "../bank/matrix/matrix";
import { protocolsSection } from "./other-protocols";
import { rightSection, totalsOf } from "./right";

function wrongRow(wrong: Wrong): (string | number)[] {
  const { survivors, reported, seldom } = wrong;
  const ofReports = reported && caught({ owed: reported, survivors: survivors.filter(isReported) });
  return [
    caught(wrong),
    ofReports ?? "",
    survivors.join(", ") || "none",
    seldom === undefined ? "not counted" : seldom.join(", ") || "none",
  ];
}

function wrongSection(evidence: EvidenceFolder): string {
  const campaigns = [...evidence.all("grade-"), ...evidence.all("quick")];
  const rows = campaigns.flatMap(({ seeds, wrong }) =>
    wrong === undefined ? [] : [[seedsText(seeds), ...wrongRow(wrong)]],
  );
  const head = [
    "seeds",
    "caught, of those that must be",
    "of them, after public reports",
    "let through",
    "caught by fewer than three runs",
  ];
  const excused = allMutants.filter((mutant) => !isOwed(mutant));
  const because = excused.map(({ name, indistinguishable }) => `- **${name}**: ${indistinguishable!}`);
  return [
    "## Wrong programs",
    "",
    "Each is one small change of a right program, with the sentence that says what is wrong with it: [mutants.md](mutants.md).",
    "",
    rows.length === 0 ? "Not measured yet." : table(head, rows),
    "",
    `${excused.length} more can't be told from right programs by the interface, so no test may fail them:`,
    "",
    ...because,
  ].join("\n");
}

function canarySection(evidence: EvidenceFolder): string {
  const rows = ["raft", ...otherProtocols].flatMap((protocol) =>
    evidence
      .all(protocol === "raft" ? "quick" : `${protocol}-quick`)
      .flatMap(({ canaries = [] }) => canaries)
      .map(({ law, first, only }) => [protocol, law, first.length, only.length]),
  );
  if (rows.length === 0) return "";
  return [
    "## What each law is for",
    "",
    "With one law switched off, on the wrong programs that it was the first to catch: how many nothing else catches.",
    "",
    table(["protocol", "law", "first to catch", "gets through without it"], rows),
  ].join("\n");
}

/** Bugs of real systems that were written down before any test had met them, and run once. */
function unforeseenSection(evidence: EvidenceFolder): string {
  const rows = evidence
    .all("unforeseen-")
    .flatMap((campaign, i) => caughtRows(campaign).map((row) => [i + 1, campaign.kit, ...row]));
  if (rows.length === 0) return "";
  return [
    "## Bugs that the tests had never met",
    "",
    "The wrong programs above grew together with the tests. These were made after public reports of bugs in real systems, by",
    "somebody who didn't look at the tests, and were run once. These rates are the best estimate for a subtle bug that",
    "is new to the kit. The tests were improved after each set, and all of these programs are in the bank now.",
    "",
    "- Sets 4 and 5 were written together, and split by a hash of each name. Set 5 stayed unopened until the tests caught all of set 4.",
    "- One survivor of set 6 was harmless as first written. It counts, because it also survived once it was really wrong.",
    "- Sets 7, 8 and 12 were each planted in a new Raft, which no test had met either.",
    "- Sets 9 to 11 were planted in four more new Rafts, and split by a hash, too. Sets 9 and 10 are the first half, and set 11 is",
    "  the half that was opened last. By then the tests had been improved with these four Rafts and with 152 known mistakes planted",
    "  in them, some of which are in set 11 as well. So set 12 is the better estimate for a Raft that the kit has never met.",
    "- The reports were mostly read in excerpts, and some mistakes only resemble their report. Later sets repeat some mistakes of",
    "  earlier ones, in another Raft.",
    "",
    table(["set", "kit", "seeds", "caught", "let through"], rows),
  ].join("\n");
}

function searchSection(evidence: EvidenceFolder): string {
  const search = evidence.report("search");
  if (search === undefined) return "";
  const found = search.mutants.filter(({ token }) => token !== undefined);
  const rows = found.map(({ name, runs, cpuMs, token, law }) => [
    name,
    runs,
    seconds(cpuMs),
    law ?? "",
    `\`${token}\``,
  ]);
  const { servers, deviations, within } = search.bounds;
  return [
    "## Search",
    "",
    `[Every schedule](explore.md) of ${servers} servers with at most ${deviations} deviations among its first ${within} events, until the first`,
    `violation: ${share(found.length, search.mutants.length)} of the wrong elections and logs. Runs at the median: ${medianOf(found.map(({ runs }) => runs)) ?? 0}. (Kit ${search.kit}.)`,
    "",
    table(["wrong program", "runs", "CPU, s", "law", "token"], rows),
  ].join("\n");
}

function commandsSection(evidence: EvidenceFolder, kit: string): string {
  const rows = CAMPAIGNS.map(({ name, command }) => {
    const own = evidence.kitOf(name) ?? "no result is kept";
    return [name, own === kit ? "this one" : own, `\`${command}\``];
  });
  return [
    "## Where the figures come from",
    "",
    "`make trust` runs all campaigns that this kit lacks, and writes this page after each one. It resumes. `make trust-left` lists",
    "them. `make trust-weekend` runs the correct programs on further seeds until you stop it.",
    "",
    table(["campaign", "kit", "command"], rows),
  ].join("\n");
}

function ifThere<Report>(report: Report | undefined, section: (report: Report) => string): string {
  return report === undefined ? "" : section(report);
}

/** @param kit the first digits of the present kit's hash */
export function trustPage(evidence: EvidenceFolder, kit: string, date: string): string {
  const labs = new Map(allMutants.map(({ name, lab }) => [name, lab]));
  const ways = new Map(bankOf("raft").variants.map(({ name, way }) => [name, way]));
  const right = ["right", ...otherProtocols].flatMap((prefix) => evidence.all(prefix));
  const [all, fresh] = [right, right.filter((each) => each.kit === kit)].map(totalsOf);
  const head = [
    "# Trust",
    "",
    "Two numbers judge a tester: the wrong programs that it lets through, and the correct ones that it fails.",
    "",
    `\`make trust-page\` wrote this page on ${date}, for kit ${kit}. Don't edit it. Figures from an earlier kit stay until their`,
    "campaign runs again: [the last table](#where-the-figures-come-from) says which these are.",
    "",
    `Correct programs of all protocols had ${all.alarms} false alarms in ${thousands(all.runs)} runs. This kit made ${thousands(fresh.runs)} of these runs.`,
    "That counts the tests of the labs. The harsher random walks of `raftlab search` have found three defects that could fail a",
    "correct program. All three are fixed. Two false alarms of a slow Raft in Lab 3A are fixed too, and their campaign ran again.",
  ].join("\n");
  const sections = [
    head,
    wrongSection(evidence),
    unforeseenSection(evidence),
    classicSection(evidence.all("classic-"), evidence.all("quick")[0], labs),
    canarySection(evidence),
    rightSection(evidence.all("right"), ways, kit),
    protocolsSection(evidence),
    ifThere(evidence.report("fakes"), fakesSection),
    ifThere(evidence.report("oracle"), oracleSection),
    ifThere(evidence.report("engines"), enginesSection),
    ifThere(evidence.report("gain"), gainSection),
    searchSection(evidence),
    commandsSection(evidence, kit),
  ];
  return `${sections.filter((section) => section !== "").join("\n\n")}\n`;
}
