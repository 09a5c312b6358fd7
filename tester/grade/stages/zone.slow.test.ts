/** A late penalty needs times, and a time zone that is beyond doubt. */
import { SystemZone } from "luxon";
import { BOTH, courseWith, LATE, RAFT } from "../students/course.fixture";
import { cellsIn } from "../students/stories.fixture";

const { timeZone: _, ...UNSTATED } = LATE;

/** Five hours behind this machine, so that 21:30 there is after midnight here. It is never UTC. */
const HOURS = SystemZone.instance.offset(Date.UTC(2026, 11, 7)) / 60;
const OFFSET = Math.floor(HOURS === 5 ? -1 : HOURS - 5);
const WRITTEN = `${OFFSET < 0 ? "" : "+"}${OFFSET}:00`;
const ZONE = `Etc/GMT${OFFSET < 0 ? "+" : ""}${-OFFSET}`;

test("without any time, nobody has a grade, not even a 0, until the instructor vouches for these files", async () => {
  const { grade, adjust, write, imported, said } = courseWith({
    "class/ann/raft.ts": `${RAFT} // earns 1`,
    "class/bob/raft.ts": `${RAFT} // earns 0`,
  });
  expect([(await grade({ ...LATE, seeds: 5 })).exitCode, cellsIn(imported())]).toEqual([2, "no cells"]);
  expect(said()).toMatch(/add --on-time.*No submission has a time/s);
  for (const options of [{ onTime: true }, {}])
    expect([(await grade({ ...options, seeds: 5 })).exitCode, adjust(), cellsIn(imported())]).toEqual([
      0,
      0,
      "ann 3, bob 0",
    ]);
  write({ "class/bob/raft.ts": `${RAFT} // earns 1` });
  expect([(await grade({ seeds: 5 })).exitCode, cellsIn(imported())]).toEqual([2, "ann 3"]);
});

const metadata = (number: number, login: string, time: string): string =>
  `submission_${number}:\n  :submitters:\n  - :name: ${login}\n    :email: ${login}\n  :created_at: ${time}:00 ${WRITTEN}\n`;

test.each<[string, Record<string, string>]>([
  [
    "a roster",
    { ...BOTH, "roster.csv": `login,submitted\nann,2026-12-07 21:30 ${WRITTEN}\nbob,2026-12-06 10:00 ${WRITTEN}\n` },
  ],
  [
    "a download",
    {
      "class/submission_1/raft.ts": RAFT,
      "class/submission_2/raft.ts": RAFT,
      "class/submission_metadata.yml": metadata(1, "ann", "2026-12-07 21:30") + metadata(2, "bob", "2026-12-06 10:00"),
    },
  ],
])("if %s shows another zone, a grade that depends on it waits until it is stated", async (_, files) => {
  const { grade, imported } = courseWith(files);
  for (const options of [UNSTATED, {}])
    expect([(await grade(options)).exitCode, cellsIn(imported())]).toEqual([2, "bob 1.5"]);
  expect([(await grade({ timeZone: ZONE })).exitCode, cellsIn(imported())]).toEqual([0, "ann 1.5, bob 1.5"]);
});

test("a deadline with an offset leaves the zone of the roster's times in doubt", async () => {
  const { grade, imported } = courseWith({ ...BOTH, "roster.csv": "login,submitted\nann,2026-12-08 02:00\nbob,\n" });
  await grade({ ...UNSTATED, due: `2026-12-07 23:59 ${WRITTEN}` });
  expect(cellsIn(imported())).toBe("bob 1.5");
});
