/** Tests that a realm has the parts of ES2024 that a submission may use. */
import { ofKind, serverWith, worthOf } from "../lone-server.fixture";

test("Promise.withResolvers makes a promise that its functions settle", async () => {
  const server = await serverWith(`async requestVote() {
    const [kept, broken] = [Promise.withResolvers(), Promise.withResolvers()];
    kept.resolve(1);
    broken.reject(2);
    return Promise.all([kept.promise, broken.promise.catch((reason) => -reason)]);
  }`);
  expect(ofKind(await server.request("Raft.requestVote"), "answer").map(([, text]) => text)).toEqual(["[1,-2]"]);
});

test("Object.groupBy takes any iterable, and any key", async () => {
  const groups = `Object.groupBy(new Set([5, 6, 7]), (x, index) => (index === 1 ? "__proto__" : x % 2))`;
  expect(await worthOf(`[Object.entries(${groups}), Object.getPrototypeOf(${groups})]`)).toEqual([
    Object.entries({ 1: [5, 7], ["__proto__"]: [6] }),
    null,
  ]);
});

test("Map.groupBy keeps keys and their order", async () => {
  expect(await worthOf(`[...Map.groupBy("abc", (x) => x !== "b")].flat()`)).toEqual([true, ["a", "c"], false, ["b"]]);
});
