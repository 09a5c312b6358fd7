/** Tests the laws of Lab 1B's README. */
import { LOCK_OPERATIONS, oneHolder, onlyGetAndPut } from "../../labs/shared/lock/laws";
import { C0, C1, C2, OK, Script, STORE } from "./script.fixture";

const held = (): Script => new Script().begin(C0, "acquire", "a").end(C0);

test("a client holds a lock from the return of acquire to the call of release", () => {
  const waiting = (): Script => held().begin(C1, "acquire", "a");
  expect(waiting().begin(C0, "release", "a").end(C1).end(C0).wordsOf(oneHolder)).toBeUndefined();
  expect(waiting().end(C1).findViolation(oneHolder)).toMatchObject({
    what: `C1's acquire("a") returned while C0 held that lock.`,
    servers: [C0, C1],
    expected: "acquire waits until C0 calls release",
    got: "two holders",
  });
});

test("locks with different names are independent", () => {
  const both = held().begin(C1, "acquire", "b").end(C1);
  expect(both.wordsOf(oneHolder)).toBeUndefined();
  expect(both.begin(C1, "release", "b").end(C1).begin(C1, "acquire", "a").end(C1).wordsOf(oneHolder)).toBeDefined();
});

test("a failure shows each holder's last two puts, and the lock's accepted puts since", () => {
  const script = new Script();
  const put = (client: number, key: string, status = "OK"): Script =>
    script.call(client, STORE, "Store.put", { key }, { status });
  put(C2, "idle").begin(C2, "release", "a").begin(C0, "acquire", "a").begin(C1, "acquire", "b");
  for (const key of ["first", "second", "third"]) put(C0, key);
  script.call(C0, STORE, "Store.get", {}, OK).end(C0);
  put(C2, "late");
  put(C2, "refused", "ErrVersion").call(C2, STORE, "Store.put", {});
  put(C1, "other").end(C1).begin(C1, "acquire", "a").end(C1);
  expect(script.evidenceOf(oneHolder)).toEqual([
    'C0 in acquire: put("second") → OK',
    'C0 in acquire: put("third") → OK',
    `C0's acquire("a") returns`,
    'C2 in release: put("late") → OK',
    `C1's acquire("a") returns`,
  ]);
});

test("a lock calls only get and put, but other clients may call anything", () => {
  const calls = (op: string, method: string) =>
    held().call(C0, STORE, method, {}).begin(C0, op, "a").call(C0, STORE, method, {}).wordsOf(onlyGetAndPut("Store"));
  expect([calls("acquire", "Store.get"), calls("release", "Store.put"), calls("get", "Store.free")]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(calls("release", "Store.free")).toBe(
    `C0's release("a") called a method other than get and put. | Store.get or Store.put | "Store.free"`,
  );
});

test("both operations count as writes, so a majority must store them", () => {
  expect(LOCK_OPERATIONS).toMatchObject({ acquire: { isWrite: true }, release: { isWrite: true } });
});
