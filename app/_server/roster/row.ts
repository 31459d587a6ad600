/** Shared with the browser, so it must not import server code. */

/** A person on a roster that is being imported, as read from the file or as corrected. */
export interface RosterRow {
  /** The row number as a spreadsheet shows it, or the position among pasted lines. */
  row: number;
  name: string;
  email: string;
  /** The instructor confirmed that this is not the person of the same name whom the cohort knows by another email. */
  namesake?: boolean;
}

/** A roster that the site could read, although single rows may still have problems. */
export interface Reading {
  rows: RosterRow[];
  /** How it was read: "24 rows, separated by semicolons." */
  how: string;
  /** Set if the file does not reveal its encoding, so the user may need to choose another. */
  guessed: LegacyEncoding | null;
}

/** A longer list is the wrong file, not a cohort. */
export const rowsMax = 2000;
/** A cohort keeps the invitations of people who left its roster, so this leaves room for them. */
export const invitationsMax = 3000;
export const fileBytesMax = 1_000_000;

export const fileTooLarge = 'The file is larger than 1 MB. Keep only the name and email columns, then try again.';
export const textTooLarge = 'The text is larger than 1 MB. Keep only the names and emails, then try again.';

/** A list as the browser sends it. A file's bytes are in Base64, because only JSON may be this large. */
export type GivenList =
  | { kind: 'text'; text: string }
  /** `encoding` is the user's choice for a file that is not Unicode and whose letters came out wrong. */
  | { kind: 'file'; base64: string; encoding?: LegacyEncoding };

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
