import fs, {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { testIf } from "../dev/skip.fixture";
import { FolderLock } from "./folder-lock";
import { UsageError } from "./usage-error";

let file: string;
beforeEach(() => (file = join(mkdtempSync(join(tmpdir(), "lock-")), "lock")));
afterEach(() => rmSync(join(file, ".."), { recursive: true }));

test("the lock has one holder at a time, and the message says who holds it, where and since when", () => {
  const lock = FolderLock.take(file);
  const { since } = JSON.parse(readFileSync(file, "utf8")) as { since: string };
  const nowMs = performance.timeOrigin + performance.now();
  expect(Math.abs(Date.parse(since) - nowMs)).toBeLessThan(600_000);
  expect(() => FolderLock.take(file)).toThrow(
    new UsageError(
      `Process ${process.pid} on ${hostname()} has been writing into this folder since ${since} (it holds ${file}): wait for it to finish, or stop it.`,
    ),
  );
  lock.release();
  expect(existsSync(file)).toBe(false);
  FolderLock.take(file).release();
});

test.each([
  ["empty, as a full disk leaves it", ""],
  ["with the number of a process that has nothing to do with it", `${process.ppid}\n`],
  ["with the number of a process that is gone", "999999999\n"],
  ["with half a text", '{"pid":12'],
  ["with somebody else's", '{"pid":1,"host":"elsewhere","since":"2020-01-01T00:00:00.000Z"}\n'],
])("an existing lock file, %s, doesn't block anyone", (_what, text) => {
  writeFileSync(file, text);
  const lock = FolderLock.take(file);
  expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({ pid: process.pid, host: hostname() });
  lock.release();
});

test("a held lock is reported even if its holder can't be identified", () => {
  const lock = FolderLock.take(file);
  writeFileSync(file, "");
  expect(() => FolderLock.take(file)).toThrow(
    `Another command is writing into this folder (it holds ${file}): wait for it`,
  );
  lock.release();
});

test("a lock on a removed folder doesn't apply to the folder that replaces it", () => {
  const lock = FolderLock.take(file);
  rmSync(file);
  const second = FolderLock.take(file);
  lock.release();
  expect(() => FolderLock.take(file)).toThrow(UsageError);
  second.release();
});

test("a folder at the lock file's path is reported as a machine error", () => {
  mkdirSync(file);
  expect(() => FolderLock.take(file)).toThrow(/EISDIR/);
});

describe("with the library as it behaves on another system", () => {
  type TryLock = (descriptor: number, offset?: number, length?: number) => boolean;
  const library = jest.requireActual<{ tryLock: TryLock }>("fs-native-extensions");
  const { tryLock } = library;
  const fail = (code: string): never => {
    throw Object.assign(new Error(code), { code });
  };
  afterEach(() => jest.restoreAllMocks());

  test.each<[string, TryLock]>([
    [
      "macOS refuses a range",
      (descriptor, offset, length) => (offset || length ? fail("EINVAL") : tryLock(descriptor)),
    ],
    ["Windows throws if the lock is held", (descriptor) => tryLock(descriptor) || fail("EBUSY")],
  ])("%s, and the lock has one holder", (_what, standIn) => {
    jest.spyOn(library, "tryLock").mockImplementation(standIn);
    const lock = FolderLock.take(file);
    expect(lock.notice).toBeUndefined();
    expect(() => FolderLock.take(file)).toThrow(UsageError);
    lock.release();
  });
});

testIf(process.platform === "linux", "it needs Linux's modes").each([
  ["shared", 0o2770, [0o660, 0o770, 0o660, 0o600]],
  ["shared for reading", 0o2750, [0o640, 0o750, 0o640, 0o600]],
  ["private", 0o770, [0o600, 0o700, 0o600, 0o600]],
])("in a folder that is %s, the group gets its rights to what the holder writes", async (_, mode, expected) => {
  const [folder, page, notes] = ["students", "students/ada.html", "notes.txt"].map((name) => join(file, "..", name));
  chmodSync(join(file, ".."), mode);
  writeFileSync(notes, "", { mode: 0o600 });
  await delay(20);
  writeFileSync(file, "", { mode: 0o600 });
  const lock = FolderLock.take(file);
  const lockMode = statSync(file).mode;
  mkdirSync(folder, { mode: 0o700 });
  writeFileSync(page, "", { mode: 0o600 });
  lock.release();
  const modes = [lockMode, ...[folder, page, notes].map((path) => statSync(path).mode)];
  expect(modes.map((each) => each & 0o777)).toEqual(expected);
});

testIf(process.platform === "linux", "it needs Linux's modes")(
  "the next holder shares what a killed one wrote",
  async () => {
    const page = join(file, "../ada.html");
    chmodSync(join(file, ".."), 0o2770);
    for (const path of [file, page]) writeFileSync(path, "", { mode: 0o600 });
    await delay(20);
    FolderLock.take(file).release();
    expect(statSync(page).mode & 0o777).toBe(0o660);
  },
);

testIf(process.platform === "linux", "it needs Linux's modes")(
  "a TA shares what she writes in another's folder",
  () => {
    const folder = join(file, "..");
    const page = join(folder, "ada.html");
    chmodSync(folder, 0o2770);
    const chmod = fs.chmodSync;
    const spy = jest.spyOn(fs, "chmodSync").mockImplementation((path, mode) => {
      if (path === folder)
        throw Object.assign(new Error("not the owner"), { code: "EPERM", syscall: "chmod", errno: -1 });
      chmod(path, mode);
    });
    const lock = FolderLock.take(file);
    writeFileSync(page, "", { mode: 0o600 });
    lock.release();
    spy.mockRestore();
    expect(statSync(page).mode & 0o777).toBe(0o660);
  },
);
