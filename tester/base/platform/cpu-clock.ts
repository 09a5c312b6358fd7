/** Measures CPU time. No run's result depends on it. */

/** Returns the CPU time that all threads of this process have used. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
