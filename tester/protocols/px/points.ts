/** The behaviors that runs must show, in Multi-Paxos terms. */
import { POINTS, type Point, type PointWords } from "../../laws/points";
import { SIMPLE } from "./law-words";

const words = (point: Point, source: string, what?: string, expected?: string): PointWords => {
  const { [point]: general } = POINTS;
  return { ...general, source, what: what ?? general.what, expected: expected ?? general.expected };
};

export const points: Readonly<Record<Point, PointWords>> = {
  election: words(
    "election",
    `${SIMPLE} §2.4`,
    "No server became leader in this run.",
    "a server that leads with a ballot of its own",
  ),
  "re-election": words("re-election", `${SIMPLE} §3`, "No second server became leader in this run."),
  agreement: words(
    "agreement",
    `${SIMPLE} §3`,
    "No command was decided in this run.",
    "a command that a majority of the servers applies",
  ),
  succession: words(
    "succession",
    `${SIMPLE} §3`,
    "All decided commands came from a single ballot in this run.",
    "commands from two leaders' ballots, each applied by a majority of the servers",
  ),
  recovery: words("recovery", `${SIMPLE} §2.5`),
  compaction: words("compaction", "Paxos Made Moderately Complex §4.2", "No server discarded old slots in this run."),
  service: words("service", `${SIMPLE} §3`),
  failover: words(
    "failover",
    `${SIMPLE} §3`,
    "Clients got answers under only one ballot in this run.",
    "writes that are answered under one leader's ballot, and then under another's",
  ),
};
