import { Goroutines, type InstrumentedPoint } from "./points";

const KINDS = ["lock", "access", "unlock", "lock", "start"] as const;
const POINTS = KINDS.map((kind, line): InstrumentedPoint => ({
  file: "a.go",
  line,
  kind,
  subject: "x",
  function: "f",
  isInRaft: true,
}));

test("a handler's first segment is between its unlock and its next lock, whatever other goroutines do", () => {
  const goroutines = new Goroutines(POINTS);
  expect([-1, 0, 1, 2].flatMap((point) => goroutines.pass(1, point) ?? [])).toEqual([]);
  goroutines.pass(2, 0);
  const segment = goroutines.pass(1, 3)!;
  expect([segment.holdsLock, segment.describe()]).toEqual([
    false,
    {
      place: "a.go:3",
      did: ["released x at a.go:2 (in f)"],
      next: "locked x at a.go:3 (in f)",
      rpcs: { isLast: false, isNext: false },
    },
  ]);
  expect(goroutines.pass(2, 3)!.holdsLock).toBe(true);
});

test("a new goroutine doesn't inherit the history of one with the same id", () => {
  const goroutines = new Goroutines(POINTS);
  for (const point of [0, 2]) goroutines.pass(1, point);
  expect(goroutines.pass(1, 4)!.describe().did).toEqual([]);
  expect(goroutines.pass(1, 1)!.describe().did).toEqual(["began at a.go:4 (in f)"]);
});

test("a call of killed() neither ends a segment nor appears in one", () => {
  const goroutines = new Goroutines([...POINTS, { ...POINTS[1], subject: "atomic.LoadInt32", function: "killed" }]);
  for (const point of [0, 2]) goroutines.pass(1, point);
  expect(goroutines.pass(1, POINTS.length)).toBeUndefined();
  expect(goroutines.pass(1, 3)!.describe().did).toEqual(["released x at a.go:2 (in f)"]);
});

test.each([
  ["has slept", undefined, "wait"],
  ["was only stalled", 1, "gap"],
])("the kind of a segment tells that its goroutine %s", (_, released, kind) => {
  const goroutines = new Goroutines(POINTS);
  for (const point of [0, 2]) goroutines.pass(1, point);
  goroutines.beginTurn(released);
  expect(goroutines.pass(1, 3)!.kind).toBe(kind);
});
