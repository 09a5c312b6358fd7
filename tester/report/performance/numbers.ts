/** Formats the numbers and the timers on the pages of performance. */
import { formatTimeouts } from "../../engine/trace/failover-sample";
import type { Curve } from "./curve";

/** Groups the digits, and keeps one decimal of a small number. `toLocaleString` would take 20 ms to load its tables. */
export function formatNumber(value: number): string {
  const rounded = Math.abs(value) < 100 ? Math.round(value * 10) / 10 : Math.round(value);
  return String(rounded).replace(/\B(?=(\d{3})+$)/g, ",");
}

/** Rounds up, as the terminal does, so that only nothing shows as 0%. */
export function formatShare(share: number): string {
  // Without toFixed, 100 × 0.07 would be a little more than 7.
  return share > 0 && share < 0.01 ? "<1%" : `${Math.ceil(Number((100 * share).toFixed(6)))}%`;
}

/** Formats the time of a failover. One that missed the limit wasn't played to its end. */
export function formatFailover(ms: number, limitMs: number): string {
  return ms < limitMs ? `${formatNumber(ms)}\u00a0ms` : `>${formatNumber(limitMs / 1_000)}\u00a0s`;
}

export function describeTimeouts(timers: Curve["timers"]): string {
  return `timeout ${timers === undefined ? "not seen" : formatTimeouts(timers)}`;
}

export function describeHeartbeats(timers: Curve["timers"]): string {
  return timers?.heartbeatMs === undefined ? "" : `heartbeat ${formatNumber(timers.heartbeatMs)}\u00a0ms`;
}
