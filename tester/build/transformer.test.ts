import { counted } from "../base/text/counted";

jest.mock("../base/text/counted", () => ({ counted: () => "mocked" }));

test("jest.mock takes effect although it follows the import", () => expect(counted(1, "run")).toBe("mocked"));
