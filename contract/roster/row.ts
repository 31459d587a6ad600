/** A person on a roster that is being imported, as read from the file or as corrected. */
export interface RosterRow {
  /** The row number as a spreadsheet shows it, or the position among pasted lines. */
  row: number;
  name: string;
  email: string;
  /** Absent if the list has no such column. Neither that nor an empty cell erases what an earlier list gave. */
  studentId?: string;
  username?: string;
  section?: string;
  /** The instructor confirmed that this is not the person of the same name whom the cohort knows by another email. */
  namesake?: boolean;
}

/** Why a row is not imported unless the instructor includes it. */
export interface Aside {
  kind: 'dropped' | 'staff' | 'other';
  /** In the list's own words, if it has any: "Dropped". */
  reason: string;
}

export interface ReadRow extends RosterRow {
  aside?: Aside;
}

/** The columns that hold a person, counted from 0. */
export interface Taken {
  /** The parts of the name, in the order in which they are joined. */
  name: number[];
  /** With `each`, every address in a row is another person's. Null while the instructor has to choose. */
  email: number | 'each' | null;
  studentId: number | null;
  username: number | null;
  section: number | null;
}

/** A table's columns, for the instructor to choose from. */
export interface Layout {
  /** The columns that hold anything. `heading` is empty if there is none, and `sample` is the first value. */
  columns: { at: number; heading: string; sample: string }[];
  taken: Taken;
  /** The columns that could be the address, if no heading decides. */
  rivals: number[];
}

/** What the instructor has chosen instead of the reader's guesses. */
export interface Choice extends Partial<Taken> {
  email?: NonNullable<Taken['email']>;
  /** An index into `Reading.sheets`. */
  sheet?: number;
  /** For a file that is not Unicode and whose letters came out wrong. */
  encoding?: LegacyEncoding;
}

/** A roster that the site could read, although single rows may still have problems. */
export interface Reading {
  /** Empty until the instructor has chosen among the layout's rivals. */
  rows: ReadRow[];
  /** How it was read: "24 rows, separated by semicolons." */
  how: string;
  /** Set if the file does not reveal its encoding, so the user may need to choose another. */
  guessed: LegacyEncoding | null;
  /** Null for lines that have no common columns. */
  layout: Layout | null;
  /** The sheets or tables that hold addresses, and which was read. Null unless there are several. */
  sheets: { names: string[]; taken: number } | null;
}

/** A longer list is the wrong file, not a cohort. */
export const rowsMax = 2000;
/** A cohort keeps the invitations of people who left its roster, so this leaves room for them. */
export const invitationsMax = 3000;
export const fileBytesMax = 1_000_000;
/** Further columns are not read. Gradebooks are wider, but name their people first. */
export const columnsMax = 100;
export const namePartsMax = 4;

export const fileTooLarge =
  'The file is larger than 1 MB. Remove the columns and pictures that you don’t need, then try again.';
export const textTooLarge = 'The text is larger than 1 MB. Keep only the names and emails, then try again.';

/** A list as the browser sends it. A file's bytes are in Base64, because only JSON may be this large. */
export type GivenList = { kind: 'text'; text: string } | { kind: 'file'; base64: string };

/** The non-Unicode encodings in which spreadsheets around the world save "CSV", by their iconv-lite names. */
export const legacyEncodings = {
  'windows-1252': 'Western European',
  'windows-1250': 'Central European',
  'windows-1251': 'Cyrillic',
  'windows-1253': 'Greek',
  'windows-1254': 'Turkish',
  'windows-1255': 'Hebrew',
  'windows-1256': 'Arabic',
  'windows-1257': 'Baltic',
  'windows-1258': 'Vietnamese',
  'windows-874': 'Thai',
  macroman: 'Mac, Western European',
  shift_jis: 'Japanese',
  gb18030: 'Chinese, simplified',
  big5: 'Chinese, traditional',
  'euc-kr': 'Korean',
} as const;

export type LegacyEncoding = keyof typeof legacyEncodings;
