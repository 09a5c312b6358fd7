/** Returns the CPU time that all threads of this process have used. No run's result depends on it. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
