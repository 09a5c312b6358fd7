/** Blackboard and Brightspace write their names in the language of whoever downloads. */
import { folderWith } from "../folder/files.fixture";
import { listDownload } from "../intake/download";
import { buildInventory } from "../intake/handed-in";
import { parseUploadNames } from "../intake/read-names";

/** Returns the states of the files, in the given order. Each file has code of its own. */
function statesOf(paths: readonly string[]): string[] {
  const folder = folderWith(Object.fromEntries(paths.map((path, i) => [path, `export class Raft {} // ${i}`])));
  const { rows } = buildInventory(listDownload(folder));
  return paths.map((path) => rows.find(({ entry }) => entry === path.split("/")[0])!.state);
}

function authorsIn(names: readonly string[]): (string | undefined)[] {
  const read = parseUploadNames(names, undefined);
  return names.map((name) => read.get(name)?.author ?? read.get(name)?.platform.name);
}

describe("Blackboard", () => {
  test.each(["attempt", "poging", "尝试", "lần thử", "попытка", "محاولة"])("the newest %s counts", (word) => {
    const names = ["07", "08"].map((day) => `Lab 2_ada_${word}_2026-12-${day}-21-12-05_raft.ts`);
    expect(statesOf(names)).toEqual(["replaced", "graded"]);
    expect(authorsIn(names)).toEqual(["ada", "ada"]);
  });

  test.each([
    ["Lab 2_ada_attempt_@_raft.ts", "ada", "Lab 2_ada_poging_@_raft.ts", "ada"],
    ["Lab 2_ada_poging_@_raft.ts", "ada", "Lab 2_o_tell_尝试_@_test_1_2_a.ts", "o_tell"],
    ["Opdracht_2_7001_poging_@_raft.ts", "7001", "Opdracht_2_7002_poging_@.txt", "7002"],
    ["lab_2_ada_@_raft.ts", undefined, "lab_2_kim_@_raft.ts", undefined],
    ["ada_final_@", undefined, "kim_final_@", undefined],
    ["leekim_5014_90001_my_lab_@_v2.zip", "Canvas", "byronada_5015_90002_raft.ts", "Canvas"],
    ["Kim_1_assignsubmission_file_@_raft.ts", "Moodle", "Ada_2_assignsubmission_file_@_raft.ts", "Moodle"],
  ])("%s is from %s, beside %s", (one, author, other, otherAuthor) => {
    const names = [one, other].map((name) => name.replace("@", "2026-12-07-21-12-05"));
    expect(authorsIn(names)).toEqual([author, otherAuthor]);
  });
});

describe("Brightspace", () => {
  const statesAt = (times: readonly string[]): string[] =>
    statesOf(times.map((time) => `40213-9001 - Kites - Mary-Ann Lee - ${time}/raft.ts`));

  test.each([
    ["30 september 2026 2359", "7 oktober 2026 0905", "7 oktober 2026 2112"],
    ["sept. 30 2026 23 h 59", "oct. 7 2026 09 h 05", "oct. 7 2026 21 h 12"],
    ["7 de octubre de 2026 1205 a. m.", "7 de octubre de 2026 905 a. m.", "7 de octubre de 2026 105 p. m."],
    ["30 de setembre del 2026 2359", "7 d’octubre del 2026 905", "7 d’octubre del 2026 2112"],
    ["30 сент. 2026 г. 2359", "7 окт. 2026 г. 09_05", "7 окт. 2026 г. 21_12"],
    ["2026年9月30日 2359", "2026年10月7日 上午 1105", "2026年10月7日 下午 0112"],
    ["2026년 9월 30일 오후 1159", "2026년 10월 7일 오전 1105", "2026년 10월 7일 오후 112".normalize("NFD")],
    ["30 سبتمبر, 2026 1159 م", "07 أكتوبر, 2026 1105 ص", "٠٧ أكتوبر, ٢٠٢٦ ١١٢ م"],
    ["30 सितंबर 2026 1159 अपराह्न", "7 अक्टूबर 2026 1105 पूर्वाह्न", "7 अक्टूबर 2026 112 अपराह्न"],
    ["30 Mahuru 2026 1159 PM", "7 Whiringa-ā-nuku 2026 905 AM", "1 Whiringa-ā-rangi 2026 105 AM"],
    ["30 ม.ค. 2569 2359", "7 มี.ค. 2569 0905", "7 มี.ค. 2026 2112"],
    ["30 thg 9, 2026 2359", "7 thg 10, 2026 0905", "7 thg 10, 2026 2112"],
    ["30-09-2026 2359", "07-10-2026 0905", "01-11-2026 0905"],
    ["2026年9月30日", "2026年10月7日", "Oct 8, 2026 905 AM"],
  ])("%s and %s come before %s", (...times) => {
    expect(statesAt(times)).toEqual(["replaced", "replaced", "graded"]);
  });

  test.each([
    ["7 Brumaire 2026 2112", "8 Frimaire 2026 2112"],
    ["07-10-2026 0905", "01-11-2026 0905"],
    ["7 oktober 2026 905 yb", "7 oktober 2026 105 yh"],
    ["7 oktober 2026", "7 oktober 2026 2112"],
  ])("%s and %s can't be ordered", (...times) => {
    expect(statesAt(times)).toEqual(["open", "open"]);
  });

  test("a lone attempt needs no readable date, and a file's name may follow", () => {
    expect(statesOf(["40213-9001 - Ada Lovelace - 7 Brumaire 2026 2112 - raft.ts"])).toEqual(["graded"]);
    expect(authorsIn(["1-2 - Ada Lovelace- 2026年10月7日 2112 - a - 7 May 2026.zip"])).toEqual(["Ada Lovelace"]);
  });
});
