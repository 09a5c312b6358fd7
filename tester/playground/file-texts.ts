/** The texts of files, keyed by their paths. */
export type FileTexts = Readonly<Record<string, string>>;
