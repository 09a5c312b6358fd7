/** Computes upper confidence bounds for an error rate. */

const CONFIDENCE = 0.95;
const HALVINGS = 50;

/** Returns the binomial probability of at most `count` hits in `trials` trials. */
function chanceOfAtMost(count: number, trials: number, rate: number): number {
  // Use logarithms, because the first term underflows for a large sample.
  let logTerm = trials * Math.log1p(-rate);
  let sum = Math.exp(logTerm);
  for (let hits = 1; hits <= count; hits++) {
    logTerm += Math.log(((trials - hits + 1) / hits) * (rate / (1 - rate)));
    sum += Math.exp(logTerm);
  }
  return sum;
}

/**
 * Returns the one-sided 95 % Clopper-Pearson upper bound, from 0 to 1. It is exact, so it also holds for tiny samples.
 */
export function upperBound(count: number, trials: number): number {
  if (count >= trials) return 1;
  let low = count / trials;
  let high = 1;
  for (let i = 0; i < HALVINGS; i++) {
    const rate = (low + high) / 2;
    if (chanceOfAtMost(count, trials, rate) > 1 - CONFIDENCE) low = rate;
    else high = rate;
  }
  return high;
}

/** Formats a bound as a percentage with two significant digits. It rounds up, so that the bound still holds. */
export function boundText(bound: number): string {
  const percent = 100 * bound;
  const decimals = Math.max(0, 1 - Math.floor(Math.log10(percent)));
  return `${(Math.ceil(percent * 10 ** decimals) / 10 ** decimals).toFixed(decimals)} %`;
}
