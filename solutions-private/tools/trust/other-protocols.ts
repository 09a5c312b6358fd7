/** What campaigns say of the programs of protocols beside Raft, as a section of docs/instructors/trust.md. */
import { protocolOf } from "../../../tester/protocols/protocols";
import { otherProtocols } from "../../programs/bank";
import { caughtRows, type EvidenceFolder } from "./evidence";
import { table, thousands } from "../bank/markdown";
import { totalsOf } from "./right";

/** Of each the campaigns whose files begin with its name: `vr-grade-1.json`. */
export function protocolsSection(evidence: EvidenceFolder): string {
  const own = otherProtocols.map((name) => ({
    title: protocolOf(name).title ?? name,
    campaigns: evidence.all(`${name}-`),
  }));
  const wrong = own.flatMap(({ title, campaigns }) =>
    campaigns.flatMap((campaign) => caughtRows(campaign).map((row) => [title, ...row])),
  );
  const right = own.flatMap(({ title, campaigns }) => {
    const { programs, tests, runs, alarms, bound } = totalsOf(campaigns);
    return runs === 0 ? [] : [[title, programs, tests, thousands(runs), alarms, bound]];
  });
  if (wrong.length === 0 && right.length === 0) return "";
  return [
    "## Other protocols",
    "",
    "Each has a reference, wrong programs and correct ones of its own.",
    "",
    table(["protocol", "seeds", "wrong programs caught, of those that must be", "let through"], wrong),
    "",
    table(
      ["protocol", "correct programs", "tests", "runs", "false alarms", "fail: fewer than, with 95 % confidence"],
      right,
    ),
  ].join("\n");
}
