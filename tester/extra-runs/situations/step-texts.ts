/** Words the step of a situation in which its fault lasts. */
import type { Situation } from "../../engine/trace/situations";

const FATES: Readonly<Record<Situation["minority"], string>> = {
  alone: "cut off",
  down: "down",
  paused: "paused",
  apart: "cut off from the other servers",
  unheard: "able to hear the others, but not to reply",
  flapping: "cut off again and again",
  shifting: "cut off in changing ways",
};

const NETWORKS: Readonly<Record<Situation["network"], string[]>> = {
  ordinary: [],
  lossy: ["one message in ten is lost"],
  slow: ["messages take up to 60 ms"],
  "one is far": ["one server's messages take up to 60 ms"],
  uneven: ["messages take 0.5 to 60 ms"],
};

const LOADS: Readonly<Record<Situation["load"], string>> = {
  idle: "little work arrives",
  trickle: "work trickles in",
  steady: "work arrives steadily",
  bursts: "work arrives in bursts",
  reads: "clerks keep reading",
};

const SIZES: Readonly<Record<Situation["commands"], string[]>> = {
  small: [],
  medium: ["commands have 1 KB"],
  large: ["one command has 100 KB"],
};

/** "for some seconds, S1, S3 are paused, work arrives steadily, and commands have 1 KB" */
export function describeFault(
  { minority, network, load, commands, snapshot }: Situation,
  names: string,
  hasWork: boolean,
): string {
  const facts = [
    ...(names === "" ? [] : [`${names} ${names.includes(",") ? "are" : "is"} ${FATES[minority]}`]),
    ...NETWORKS[network],
    ...(hasWork ? [LOADS[load], ...SIZES[commands]] : []),
    ...(snapshot === "large" ? ["snapshots have up to 250 KB"] : []),
  ];
  const last = facts.pop() ?? "nothing goes wrong";
  return `for some seconds, ${facts.map((fact) => `${fact}, `).join("")}${facts.length > 0 ? "and " : ""}${last}`;
}
