/** The script that starts the command, relative to the kit. */
export const LAUNCHER = "tester/build/raftlab.cjs";
