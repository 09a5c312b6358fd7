import { Descriptors, type OpenFlags } from "./descriptors";
import { STORED_BYTES_MAX, NAMES_MAX, type SystemCallError } from "./file-system";

const READ: OpenFlags = {
  creates: false,
  isExclusive: false,
  truncates: false,
  wantsFolder: false,
  appends: false,
  writes: false,
};
const APPEND = { ...READ, creates: true, appends: true, writes: true };

function errorOf(call: () => unknown): number | undefined {
  try {
    call();
    return undefined;
  } catch (error) {
    return (error as SystemCallError).code;
  }
}

test("a file is created with its folders, grows, and is renamed with its folder", () => {
  const files = new Descriptors();
  for (const text of ["one ", "two"]) files.write(files.open("/logs/today/a", APPEND), Buffer.from(text));
  files.system.rename("/logs", "/old");
  expect(files.read(files.open("/old/today/a", READ), 100).toString()).toBe("one two");
  expect(errorOf(() => files.open("/logs/today/a", READ))).toBe(44);
});

test("calls fail as on a real system", () => {
  const files = new Descriptors();
  const closed = files.open("/tmp/a", APPEND);
  files.close(closed);
  const calls = [
    () => files.write(closed, Buffer.from("x")),
    () => files.write(files.open("/tmp/a", READ), Buffer.from("x")),
    () => files.open("/tmp/a", { ...APPEND, isExclusive: true }),
    () => files.open("/tmp", APPEND),
    () => files.open("/tmp/a/b", APPEND),
    () => files.system.remove("/tmp", true),
    () => files.open("/etc/passwd", READ),
  ];
  expect(calls.map(errorOf)).toEqual([8, 8, 20, 31, 54, 55, 44]);
});

test("writing a long log succeeds, but only its start is kept", () => {
  const files = new Descriptors();
  const log = files.open("/a", APPEND);
  for (let i = 0; i < 100; i++) files.write(log, Buffer.alloc(100_000, "x"));
  expect(files.system.get("/a").size).toBe(10_000_000);
  expect(files.read(log, 10_000_000, 0)).toHaveLength(STORED_BYTES_MAX - files.system.get("/etc/hosts").size);
  files.system.remove("/a", false);
  const next = files.open("/b", APPEND);
  files.write(next, Buffer.from("room again"));
  expect(files.read(next, 100, 0).toString()).toBe("room again");
});

test("the number of files is bounded", () => {
  const files = new Descriptors();
  const errors = Array.from({ length: NAMES_MAX }, (_, i) => errorOf(() => files.open(`/${i}`, APPEND)));
  expect([errors[NAMES_MAX - 20], errors.at(-1)]).toEqual([undefined, 51]);
});
