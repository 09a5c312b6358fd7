/** Reads the Makefile's test variables, and maps them to command-line options. */

/** A placeholder on the command line for the options that are set in the environment. */
export const VARIABLES = "--variables";

const VALUES = {
  IMPL: "--impl",
  SEED: "--seed",
  SEEDS: "--seeds",
  TEST: "--name",
  PROTOCOL: "--protocol",
  JOBS: "--jobs",
  BASE: "--base",
} as const;
const SWITCHES = { VERBOSE: "--verbose", FIRST: "--first", ALL: "--all", BEYOND: "--beyond" } as const;

type Variables = Partial<Record<keyof typeof VALUES, string> & Record<keyof typeof SWITCHES, true>> & {
  shrinks: boolean;
};

/** Returns the variables that are set. An empty variable counts as unset, and so does a switch that is 0. */
export function readVariables(environment: NodeJS.ProcessEnv): Variables {
  const values = Object.keys(VALUES).filter((name) => environment[name]);
  const switches = Object.keys(SWITCHES).filter((name) => environment[name] && environment[name] !== "0");
  return {
    ...Object.fromEntries(values.map((name) => [name, environment[name]])),
    ...Object.fromEntries(switches.map((name) => [name, true])),
    shrinks: environment.SHRINK !== "0",
  };
}

/** Returns the options set in the environment, as by `make watch-2a SEED=7`. */
export function optionsFromEnvironment(environment: NodeJS.ProcessEnv): string[] {
  const { shrinks, ...set } = readVariables(environment);
  const optionOf: Record<string, string> = { ...VALUES, ...SWITCHES };
  const options = Object.entries(set).flatMap(([name, value]) =>
    value === true ? [optionOf[name]] : [optionOf[name], value],
  );
  return shrinks ? options : [...options, "--no-shrink"];
}
