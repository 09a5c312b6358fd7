import { pointsOf, renderChart } from "./chart";
import { curvesOf, type Curve } from "./curve";
import { curveWith, sampleWith } from "./curves.fixture";
import { formatNumber, formatShare } from "./numbers";

test("a curve keeps the shortest time, the median and the longest, and pools the runs on the same links", () => {
  const samples = [sampleWith(300, 600), sampleWith(1_000, 2_000, { links: "slow" }), sampleWith(400, 600)];
  const [ordinary, slow] = curvesOf([{}, ...samples.map((failovers) => ({ failovers }))]);
  expect(ordinary).toMatchObject({ links: "ordinary", failovers: 200, splitVotes: 14, misses: 0, medianMs: 401 });
  expect([0, 1, 25, 50].map((i) => ordinary.quantilesMs[i])).toEqual([301, 304, 400, 500]);
  expect(slow).toMatchObject({ links: "slow", failovers: 100 });
});

test("a run that ended before its first failover has no curve", () => {
  expect(curvesOf([{ failovers: sampleWith(1, 2, { timesMs: [] }) }])).toEqual([]);
});

test.each([
  [
    [400, 500, 600, 700],
    [700, 1],
  ],
  [
    [400, 500, 600, 5_000],
    [5_000, 0.75],
  ],
  [
    [5_000, 5_000],
    [5_000, 0],
  ],
])("the line of %j ends at %j, and never falls", (timesMs, end) => {
  const points = pointsOf(curveWith(300, 600, { timesMs }));
  expect(points.at(-1)).toEqual(end);
  const shares = points.map(([, share]) => share);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
});

test("a line, the axis's marks and the limit share one logarithmic scale", () => {
  const curve: Curve = { ...curveWith(300, 600), quantilesMs: [100, 1_000, 2_000] };
  const lines = [{ curve, series: 0, title: "<b>" }];
  const chart = renderChart((links) => ({ lines: links === "ordinary" ? lines : [], legend: [] }), ["x"]);
  expect(chart).toContain('points="0,1000 552,500 718,0"><title>&lt;b&gt;</title>');
  expect(chart).toContain('style="left:55.16%"><i>1</i>');
  expect(chart).toContain('style="left:93.71%"><i>limit</i>');
  expect(chart).not.toContain("Slow links");
});

test("numbers are grouped, and only nothing is 0%", () => {
  expect([0.04, 2.46, 999.6, 200_000_000].map(formatNumber)).toEqual(["0", "2.5", "1,000", "200,000,000"]);
  expect([0, 0.001, 0.07, 0.265, 1].map(formatShare)).toEqual(["0%", "<1%", "7%", "27%", "100%"]);
});
