import { extractMessages } from "./messages";

test("each message is extracted in full; names, types and imports are ignored", () => {
  const source = `
    import a from "a path with four words";
    type T = "a type with four words";
    const name = "two-words";
    say(\`\${who} applies index \${at}, but \${isLate ? "it is much too late" : ""}.\` + " Then it stops.");
    say("There is no such thing.");
    page("<p class='a b c d'>What <b>this</b> page says</p>"); run("(text) => print(text, to, all, of, them)");`;
  expect(extractMessages(source)).toEqual([
    "… applies index …, but …. Then it stops.",
    "it is much too late",
    "There is no such thing.",
    "What this page says",
  ]);
});
