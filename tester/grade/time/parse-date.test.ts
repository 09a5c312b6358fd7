import { parseMoment } from "./parse-date";

test.each([
  "2026-12-07T12:00Z",
  "2026-12-07 12:00:00.123 UTC",
  "2026-12-07 06:00:00 -0600",
  "2026-12-07T13:00+01:00",
  "2026-12-07T17:30:00+05:30",
  "2026-12-07 04:00 PST",
  "2026-12-07 4:00 am pt",
  "2026-12-07 13:00 Europe/Berlin",
  "2026-12-07T13:00:00+01:00[Europe/Berlin]",
  "2026-12-07 00:00 AoE",
  "2026/12/7 14:00 GMT+2",
  "20261207T120000Z",
  "7.12.2026 13:00 MEZ",
  "Mon, 07 Dec 2026 12:00:00 GMT",
  "Mon Dec  7 12:00:00 UTC 2026",
  "Mon Dec 07 2026 13:00:00 GMT+0100 (Central European Standard Time)",
  "December 7th, 2026 at 7am EST",
  "1796644800",
])("%j is noon UTC", (text) => expect(parseMoment(text)).toBe(Date.UTC(2026, 11, 7, 12)));

test.each([
  "2026-12-17 21:30",
  "12/17/2026 9:30\u202fPM",
  "17/12/2026 21:30",
  "17-12-2026 21:30:00",
  "17.12.2026, 21.30",
  "17-Dec-2026 21:30",
  "21:30 17.12.2026",
  "Thursday, 17 December 2026, 9:30 PM",
  "Donnerstag, 17. Dezember 2026, 21:30 Uhr",
  "jeudi 17 décembre 2026, 21h30",
  "jueves, 17 de diciembre de 2026, 21:30",
  "quinta-feira, 17 de dezembro de 2026 às 21:30",
  "czwartek, 17 grudnia 2026, 21:30",
  "2026年 12月 17日(木曜日) 21:30",
  "46373.8958333333",
])("%j is in the machine's zone", (text) => expect(parseMoment(text)).toBe(new Date(2026, 11, 17, 21, 30).getTime()));

test("a date without a time means the end of that day, and 12 AM means its start", () => {
  for (const text of ["2026-12-17", "17.12.2026", "Dec 17, 2026", "46373", "20261217"])
    expect(parseMoment(text)).toBe(new Date(2026, 11, 17, 23, 59, 59).getTime());
  expect(parseMoment("2026-12-17 12:05 AM")).toBe(new Date(2026, 11, 17, 0, 5).getTime());
});

test("an ambiguous day and month require an explicit order", () => {
  const moments = [undefined, "day-first" as const, "month-first" as const].map((order) =>
    parseMoment("3/4/2026 10:00", { dateOrder: order }),
  );
  expect(moments).toEqual([undefined, new Date(2026, 3, 3, 10).getTime(), new Date(2026, 2, 4, 10).getTime()]);
});

test.each([
  "",
  "7",
  "soon",
  "17/12/26 12:00",
  "2026-12-07 12:00 IST",
  "Dec 7 12:00",
  "Dec 2026",
  "2026-13-07 12:00",
  "2026-02-30",
  "2026-12-07 25:00",
  "2026-12-07 13:00 AM",
  "2026-12-07 12:00 XYZ",
  "2026-12-07 12:00 +25:00",
  "2026-12-07 12:00 or later",
  "2026-12-07 10:00-12:00 13:00",
  "before 2026-12-07",
])("%j is not a valid time", (text) => expect(parseMoment(text)).toBeUndefined());

test("an error of the kit isn't mistaken for an unreadable time", () => {
  expect(() => parseMoment(undefined as never)).toThrow(TypeError);
});
