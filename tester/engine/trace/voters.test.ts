import { apply, start, started, state } from "../../laws/made-trace.fixture";
import type { EventData } from "./event";
import type { Configurations } from "./configurations";
import { Majority } from "./majority";
import { Voters, parseVoterChange } from "./voters";

const change = (...voters: number[]) => JSON.stringify({ voters, id: "c" });
const accepts = (server: number, term: number, index: number, command: string) => [
  state(server, term, true),
  start(server, command),
  started(server, index, term),
];

function after(...events: EventData[]) {
  const voters = new Voters(new Majority(3), true);
  for (const event of events) voters.see(event);
  return voters;
}

const listed = ({ majorities }: Configurations) => majorities.map(({ voters }) => voters);

const ALL = [0, 1, 2];
const REMOVAL = accepts(0, 1, 5, change(0, 1));

test.each(['"voters"', "null", '{"voters":[0]}', '{"voters":["a"],"id":1}', '{"op":{"voters":[0],"id":1}}'])(
  "%s is an ordinary command",
  (command) => expect(parseVoterChange(command)).toBeUndefined(),
);

test.each<[string, EventData[], number[][]]>([
  ["is accepted", REMOVAL, [ALL, [0, 1]]],
  ["is refused", [start(0, change(0, 1)), started(0, 0, 1, false)], [ALL]],
  ["gets no answer before a crash", REMOVAL.slice(0, 2), [ALL, [0, 1]]],
  ["is applied", [...REMOVAL, apply(0, 5, change(0, 1))], [[0, 1]]],
  ["loses its index", [...REMOVAL, apply(1, 5, '"x"')], [ALL]],
  ["would follow an entry of a later term", [...REMOVAL, ...accepts(1, 2, 3, '"x"'), apply(1, 3, '"x"')], [ALL]],
  [
    "follows an entry that a later leader accepted too",
    [...accepts(0, 1, 4, '"x"'), ...REMOVAL, ...accepts(1, 2, 4, '"x"'), apply(0, 4, '"x"')],
    [ALL, [0, 1]],
  ],
])("the possible voters after a change that %s", (_, events, possible) => {
  expect(listed(after(...events).possible)).toEqual(possible);
});

test.each([{ voters: [0] }, { voters: [], id: 1 }, { voters: [0, 3], id: 1 }, { voters: [1, 1], id: 1 }])(
  "no program has to expect %j",
  (command) => expect(after().allows(command)).toBe(false),
);

test("a restarted server that applies an old change again doesn't bring its voters back", () => {
  const voters = after(apply(0, 1, change(0, 1)), apply(0, 2, change(0)), apply(1, 1, change(0, 1)));
  expect(voters.committed.voters).toEqual([0]);
});

test("only the new voters decide a change, but they may also decide earlier entries", () => {
  const voters = after(...REMOVAL, apply(0, 5, change(0, 1)));
  expect([4, 5, 6].map((index) => listed(voters.deciding(index)))).toEqual([[ALL, [0, 1]], [[0, 1]], [[0, 1]]]);
});

test("among fixed voters, a change is an ordinary command", () => {
  const voters = new Voters(new Majority(3));
  for (const event of [...REMOVAL, apply(0, 5, change(0, 1))]) voters.see(event);
  expect([listed(voters.possible), voters.changes]).toEqual([[ALL], []]);
});

test("while a change is open, progress needs a majority of both sets of voters, and a commit needs either", () => {
  const { possible } = after(...REMOVAL);
  expect([possible.isMadeBy([0, 2]), possible.mayBeMadeBy([0, 2]), possible.mayBeMadeBy([0])]).toEqual([
    false,
    true,
    false,
  ]);
  expect([possible.firstOf([2, 0, 1]), possible.firstOf([1, 0, 2])]).toEqual([
    [2, 0, 1],
    [1, 0],
  ]);
  expect(possible.votersAmong(ALL)).toEqual([0, 1]);
});
