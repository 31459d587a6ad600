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
export const fileBytesMax = 1_000_000;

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
