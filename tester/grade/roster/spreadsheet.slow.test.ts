import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { stringify } from "csv-stringify/sync";
import * as fc from "fast-check";
import { zipSync } from "fflate";
import { build } from "node-xlsx";
import { readSpreadsheet } from "./roster-options";
import { Table } from "./table/table";

const folder = mkdtempSync(join(tmpdir(), "spreadsheet-"));
const file = join(folder, "table");
afterAll(() => rmSync(folder, { recursive: true }));

function rowsOf(table: Table): string[][] {
  return table.rows.map((row) => table.columns.map((column) => table.peek(row, column)));
}

function rowsIn(content: string | Uint8Array): string[][] {
  writeFileSync(file, content);
  return rowsOf(new Table(readSpreadsheet(file).source));
}

const TEXT = 'Name;Student_ID \r\n"D’Œuf, Žofie";007\r\n\r\n;\r\nKim;8\r\n';
const ROWS = [
  ["D’Œuf, Žofie", "007"],
  ["Kim", "8"],
];

const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");
const WINDOWS = Buffer.from(TEXT.replace("’Œ", "\x92\x8c").replace("Ž", "\x8e"), "latin1");

test.each<[string, string | Buffer]>([
  ["UTF-8", TEXT],
  ["UTF-8 with a mark, as Excel's “CSV UTF-8”", `\uFEFF${TEXT}`],
  ["UTF-16, as Excel's “Unicode Text”", utf16(`\uFEFF${TEXT.replaceAll(";", "\t")}`)],
  ["UTF-16 with its bytes the other way", utf16(`\uFEFF${TEXT}`).swap16()],
  ["Windows-1252, as Excel's “CSV”", WINDOWS],
  ["with Excel's line for the separator", `\uFEFFsep=^\r\n${TEXT.replaceAll(";", "^")}`],
  ["with CR LF at first, and then LF", TEXT.replace(/(?<!ID )\r/g, "")],
  ["with CR alone", TEXT.replaceAll("\n", "")],
  ["with titles", `Systems, autumn, 2026\n\nSection;A\n${TEXT}`],
  ["with a footer, and the header once more", `${TEXT}Name;Student_ID\n-----\nTotal;2\n2 students\n`],
  ["with blanks around the cells", TEXT.replaceAll(";", " | ").replace('"D', ' "D')],
  ["with a separator behind each row", TEXT.replace(/(007|8)\r/g, "$1;\r")],
  ["with a formula that keeps the zeros", TEXT.replace("007", '="007"')],
  [
    "a workbook",
    build([
      { name: "Notes", data: [["hello"]], options: {} },
      { name: "Class", data: [["Systems"], [], ["name", "id"], ...ROWS], options: {} },
    ]),
  ],
])("%s", (_how, content) => expect(rowsIn(content)).toEqual(ROWS));

test("only a file that isn't in Unicode is marked", () => {
  const isLegacy = (content: string | Buffer): boolean => {
    writeFileSync(file, content);
    return readSpreadsheet(file).isLegacy;
  };
  expect([WINDOWS, TEXT, utf16(`\uFEFF${TEXT}`)].map(isLegacy)).toEqual([true, false, false]);
});

const MAIN = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"';
const RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/** Returns a minimal workbook. Style 1 is a date, 2 a date with a time, and 3 a four-digit number. */
function workbook(sheet: string, properties = "", more: Record<string, string> = {}): Uint8Array {
  const parts = {
    "[Content_Types].xml": `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Override PartName="/xl/workbook.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/><Override PartName="/xl/styles.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml"/></Types>`,
    "xl/workbook.xml": `<workbook ${MAIN} xmlns:r="${RELATIONS}">${properties}<sheets><sheet name="A" sheetId="1" r:id="a"/></sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Type="${RELATIONS}/worksheet" Target="worksheets/sheet1.xml"/></Relationships>`,
    "xl/styles.xml": `<styleSheet ${MAIN}><numFmts><numFmt numFmtId="164" formatCode="0000"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="22"/><xf numFmtId="164"/></cellXfs></styleSheet>`,
    "xl/worksheets/sheet1.xml": `<worksheet ${MAIN}><dimension ref="A1:XFD1048576"/>${sheet}</worksheet>`,
    ...more,
  };
  return zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, new TextEncoder().encode(xml)])));
}

const column = (...cells: string[]): string =>
  `<sheetData>${['<c t="inlineStr"><is><t>id</t></is></c>', ...cells].map((cell) => `<row>${cell}</row>`).join("")}</sheetData>`;

test("a workbook's days, times, numbers, errors and formulas keep their meaning", () => {
  const cells = {
    '<c s="1"><v>46365</v></c>': "2026-12-09",
    '<c s="2"><v>46365</v></c>': "2026-12-09 00:00:00",
    '<c s="1"><v>46365.999305555</v></c>': "2026-12-09 23:59:00",
    '<c s="3"><v>7</v></c>': "0007",
    "<c><v>201000000017</v></c>": "201000000017",
    '<c t="e"><v>#N/A</v></c>': "#N/A",
    "<c><f>1+2</f><v>3</v></c>": "3",
    "<c><f>1+2</f></c>": "=1+2",
  };
  expect(rowsIn(workbook(column(...Object.keys(cells)))).flat()).toEqual(Object.values(cells));
  expect(rowsIn(workbook(column('<c s="1"><v>44903</v></c>'), '<workbookPr date1904="1"/>'))).toEqual([["2026-12-09"]]);
});

test.each([
  [0.8, "0%", "80%"],
  [0.805, "0%", "80.5%"],
  [10, '0"%"', "10%"],
  [2.46, "0.0", "2.46"],
  [2.5, "0", "2.5"],
  [2.5, '0 "days"', "2.5 days"],
  [7, "0000", "0007"],
  [100 - 99.9, "General", "0.1"],
  [71234, "000-0000", "007-1234"],
  [71234, "#,##0", "71234"],
  [48, '0 "hours"', "48 hours"],
  [2, "[h]:mm", "48:00"],
  [-5, "0;[Red]0", "-5"],
  [-5, "0.00_);(0.00)", "-5"],
  [5, ";;;", "5"],
])("a workbook's %d in the format %s is %s", (v, z, text) => {
  expect(rowsIn(build([{ name: "A", data: [["id"], [{ t: "n", v, z }]], options: {} }]))).toEqual([[text]]);
});

test("a workbook's cell that spans rows belongs to each of them", () => {
  const sheet = `${column("<c><v>4</v></c>", "<c/>")}<mergeCells><mergeCell ref="A2:A3"/></mergeCells>`;
  expect(rowsIn(workbook(sheet))).toEqual([["4"], ["4"]]);
});

const CLASS = { data: [["name"], ["Kim"]], options: {} };

test.each<[string, string | Uint8Array]>([
  ["row 2 has more cells than the header", "name,id,login\nLee, Kim,7,kl\nAda,8,al\n"],
  ["row 3 has more cells than the header", "name,id,extension\nAda,8,\nLee,Kim,7,\n"],
  ["row 2 has more cells than the header", "name,id,extension\nLee, Kim,7,\n"],
  ['row 3 separates its cells with ";"', "name,id\nAda,8\nKim;7\n"],
  ["row 3: a cell has an opening quotation mark", 'name\nKim\n"Ada\nAlan'],
  ["isn't a text file", "%PDF\0\0\0\0\0"],
  ["it is an old .xls workbook", Buffer.from("d0cf11e0a1b11ae1", "hex")],
  ["it is neither CSV nor an Excel workbook", zipSync({ "content.xml": new Uint8Array(9) })],
  ["it is a damaged workbook", workbook(column()).subarray(0, 700)],
  [
    'several of its sheets have students ("A", "B")',
    build([
      { name: "A", ...CLASS },
      { name: "B", ...CLASS },
    ]),
  ],
  ["it exceeds the limit of 1,000,000 cells", `name\n${"a,".repeat(1_000_000)}b`],
  [
    "it exceeds the limit of 1,000,000 cells",
    workbook(column(...Array.from({ length: 70 }, (_, i) => `<c r="XFD${i + 2}"><v>1</v></c>`))),
  ],
])("rejected: %s (%#)", (clause, content) => expect(() => rowsIn(content)).toThrow(clause));

test("rejects an oversized file and a workbook that is too large when unpacked", () => {
  const packed = deflateRawSync(Buffer.alloc(40 * 2 ** 20));
  // The header of a part that claims to have 9 bytes.
  const header = Buffer.from(zipSync({ a: new Uint8Array(9) }).subarray(0, 31));
  header.writeUInt32LE(packed.length, 18);
  expect(() => rowsIn(Buffer.concat([header, packed]))).toThrow("it exceeds the limit of 32 MB when unpacked");
  truncateSync(file, 17 * 2 ** 20);
  expect(() => readSpreadsheet(file)).toThrow("is too large: the limit is 16 MB.");
});

/** Returns the parts of a workbook whose sheets are stored in these files. */
function sheetsIn(files: readonly string[]): Record<string, string> {
  const sheets = files.map((_, i) => `<sheet name="S${i}" sheetId="${i + 1}" r:id="r${i}"/>`);
  const targets = files.map((file, i) => `<Relationship Id="r${i}" Type="${RELATIONS}/worksheet" Target="${file}"/>`);
  return {
    "xl/workbook.xml": `<workbook ${MAIN} xmlns:r="${RELATIONS}"><sheets>${sheets.join("")}</sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships>${targets.join("")}</Relationships>`,
  };
}

describe("limits hold for the whole file", () => {
  const FIRST = "worksheets/sheet1.xml";
  const wide = column(...Array.from({ length: 40 }, (_, i) => `<c r="XFD${i + 2}"><v>1</v></c>`));
  const second = { ...sheetsIn([FIRST, "b.xml"]), "xl/b.xml": `<worksheet ${MAIN}>${wide}</worksheet>` };
  const spanning = column(...Array.from({ length: 400 }, () => "<c/>")).replace(">id<", `>${"x".repeat(100_000)}<`);

  test.each<[string, string, string | Uint8Array]>([
    ["cells in two sheets", "exceeds the limit of 1,000,000 cells", workbook(wide, "", second)],
    ["many short rows", "exceeds the limit of 100,000 rows", `id${"\n7".repeat(100_000)}`],
    [
      "a row far below",
      "exceeds the limit of 1,000,000 cells",
      workbook('<sheetData><row r="9000000"><c/></row></sheetData>'),
    ],
    ["one sheet under two names", "two sheets share", workbook(column(), "", sheetsIn([FIRST, FIRST]))],
    [
      "one long text in many cells",
      "it exceeds the limit of 32 MB when unpacked",
      workbook(`${spanning}<mergeCells><mergeCell ref="A1:A401"/></mergeCells>`),
    ],
    [
      "short rows below a wide header",
      "exceeds the limit of 1,000,000 cells",
      `id${",x".repeat(1_100)}${"\n7".repeat(1_100)}`,
    ],
  ])("%s", (_what, clause, content) => expect(() => rowsIn(content)).toThrow(clause));

  test("a hyperlink that spans whole columns creates no cells", () => {
    const link = '<hyperlinks><hyperlink ref="A1:B600000" location="A1"/></hyperlinks>';
    expect(rowsIn(workbook(column("<c><v>4</v></c>") + link))).toEqual([["4"]]);
  });
});

test("arbitrary cells are read back as written", async () => {
  const anyCell = fc.string({ unit: fc.constantFrom("a", "é", '"', "\n", ",", ";", "|"), minLength: 1 });
  const anyRows = fc.array(fc.tuple(anyCell, anyCell).map((cells) => cells.map((text) => `x${text}x`)));
  await fc.assert(
    fc.property(anyRows, fc.constantFrom(",", ";", "\t", "|"), fc.boolean(), (rows, delimiter, quoted) => {
      const text = stringify([["name", "id"], ...rows], { delimiter, bom: true, quoted });
      expect(rowsOf(new Table(text))).toEqual(rows);
    }),
  );
});
