/** Returns the CPU time that all threads of this process have used. The value never affects the result of a run. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
