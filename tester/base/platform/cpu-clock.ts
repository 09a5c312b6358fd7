/** The processor's time, which no run depends on. */

/** What this process has used so far, with all its threads, ms. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
