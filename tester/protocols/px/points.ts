/** The behaviors that runs must show, in the terms of Multi-Paxos. */
import { POINTS, type Point, type PointWords } from "../../laws/points";
import { SIMPLE } from "./law-words";

const words = (point: Point, source: string, what?: string, expected?: string): PointWords => {
  const { [point]: general } = POINTS;
  return { ...general, source, what: what ?? general.what, expected: expected ?? general.expected };
};

export const points: Readonly<Record<Point, PointWords>> = {
  election: words("election", `${SIMPLE} §2.4`, "Nobody led here.", "a server that leads with a ballot of its own"),
  "re-election": words("re-election", `${SIMPLE} §3`, "Nobody took over the lead here."),
  agreement: words(
    "agreement",
    `${SIMPLE} §3`,
    "Nothing was decided here.",
    "a command that a majority of the servers applies",
  ),
  succession: words(
    "succession",
    `${SIMPLE} §3`,
    "Only commands of a single ballot were decided here.",
    "commands of two leaders' ballots, each applied by a majority of the servers",
  ),
  recovery: words("recovery", `${SIMPLE} §2.5`),
  compaction: words("compaction", "Paxos Made Moderately Complex §4.2", "No slot was forgotten here."),
  service: words("service", `${SIMPLE} §3`),
  failover: words(
    "failover",
    `${SIMPLE} §3`,
    "Clients were served with a single ballot here.",
    "writes that are answered with one leader's ballot, and then with another's",
  ),
};
