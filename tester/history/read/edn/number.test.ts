import { canonicalNumber } from "./number";

test.each([
  ["a long", ["1", "+1", "0x1", "0X01", "01", "2r1", "36R1"], "1"],
  ["zero", ["0", "-0", "+0", "00", "0x0", "-0x0", "0/5", "-0/5"], "0"],
  ["a large one, to its last digit", ["9007199254740993", "0x20000000000001"], "9007199254740993"],
  ["the largest", ["9223372036854775807"], "9223372036854775807"],
  ["the least", ["-9223372036854775808"], "-9223372036854775808"],
  ["one of any size", ["1N", "+1N", "0x1N"], "1N"],
  ["what fits into no long", ["9223372036854775808", "9223372036854775808N"], "9223372036854775808N"],
  ["a double", ["1.0", "1.00", "+1.0", "1e0", "1.", "10e-1", "1E+0"], "1.0"],
  ["a double that is zero", ["0.0", "-0.0", "0e7"], "0.0"],
  ["a large double", ["1e21", "1000000000000000000000.0"], "1e+21"],
  ["no finite one", ["##Inf", "1e999"], "##Inf"],
  ["nor this", ["##-Inf", "-1e999"], "##-Inf"],
  ["not a number", ["##NaN"], "##NaN"],
  ["a decimal", ["1M", "1.0M", "1.00M", "10e-1M", "01M"], "1M"],
  ["a decimal with places", ["1.5M", "1.50M", "15e-1M"], "1.5M"],
  ["a small decimal", ["0.05M", "5e-2M"], "0.05M"],
  ["a tiny decimal", ["1e-30M", "0.1e-29M"], "1E-30M"],
  ["a huge decimal", ["1e30M", "10e29M"], "1E30M"],
  ["no decimal", ["0M", "0.00M", "0e99M", "-0M"], "0M"],
  ["a fraction", ["1/2", "2/4", "+1/2"], "1/2"],
  ["a negative one", ["-1/2", "-2/4"], "-1/2"],
  ["one that comes out even", ["4/2", "2/1"], "2"],
])("%s", (_, tokens, spelled) => {
  for (const token of tokens) expect([token, canonicalNumber(token)]).toEqual([token, spelled]);
});

test("malformed numbers are rejected", () => {
  const none = [
    "",
    "+",
    "-",
    "a",
    "1a",
    "08",
    "1/0",
    "1/",
    "0x",
    "0xg",
    "2r2",
    "37r1",
    "1..2",
    "1.2.3",
    "1e",
    "--1",
    "N",
    "1NN",
  ];
  for (const token of [...none, "1e9999999999M"]) expect([token, canonicalNumber(token)]).toEqual([token, undefined]);
});

test("million-digit numbers don't hang the parser", () => {
  const digits = "7".repeat(1_000_000);
  expect(canonicalNumber(digits)).toBe(`${digits}N`);
  expect(canonicalNumber(`${digits}.${"0".repeat(1_000_000)}M`)).toBe(`${digits}M`);
  expect(canonicalNumber(`1/${digits}`)).toBeUndefined();
  expect(canonicalNumber(`0x${digits}`)).toBeUndefined();
});
