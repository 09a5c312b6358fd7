/** Maps the Makefile's test variables to command-line options. */
const VARIABLES = {
  IMPL: "--impl",
  SEED: "--seed",
  SEEDS: "--seeds",
  TEST: "--name",
  PROTOCOL: "--protocol",
  JOBS: "--jobs",
  BASE: "--base",
  VERBOSE: "--verbose",
  FIRST: "--first",
  ALL: "--all",
  BEYOND: "--beyond",
} as const;
const SWITCHES: ReadonlySet<string> = new Set(["--verbose", "--first", "--all", "--beyond"]);

/** Returns the options set in the environment, as by `make watch-2a SEED=7`. */
export function optionsIn(environment: NodeJS.ProcessEnv): string[] {
  const options = Object.entries(VARIABLES).flatMap(([name, option]) => {
    const value = environment[name];
    if (value === undefined || value === "") return [];
    return SWITCHES.has(option) ? (value === "0" ? [] : [option]) : [option, value];
  });
  return environment.SHRINK === "0" ? [...options, "--no-shrink"] : options;
}
