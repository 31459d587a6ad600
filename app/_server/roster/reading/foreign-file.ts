/** Recognises files that people mistake for CSV, and explains how to get a CSV from each. */
import { type Format, formatOf } from '../../../../records/file/format.ts';

const copyInstead = 'Or copy the columns and paste them here.';
const save = (program: string, what: string, how: string) => `This is ${what}. In ${program}, ${how}. ${copyInstead}`;

const messages = {
  xlsx: save('Excel', 'an Excel workbook', 'choose File > Save As > CSV UTF-8, then import that file'),
  xls: save('Excel', 'an old Excel workbook', 'choose File > Save As > CSV, then import that file'),
  ods: save('LibreOffice', 'an OpenDocument spreadsheet', 'choose File > Save As > Text CSV, then import that file'),
  numbers: save('Numbers', 'a Numbers spreadsheet', 'choose File > Export To > CSV, then import that file'),
  document: `This is a text document. Copy the names and email addresses and paste them here.`,
  pdf: `This is a PDF. Copy the names and email addresses and paste them here, or ask for the list as CSV.`,
  page: `This is a web page, even if its name ends in .xls. Open it in a spreadsheet app, save it as CSV, and import that file. ${copyInstead}`,
  archive: 'This is a ZIP archive. Unzip it and import the CSV file inside.',
  other: `This isn’t a text file. Save the roster as CSV and import that file.`,
};

const { xlsx, xls, ods, pdf, document } = messages;
const byFormat: Partial<Record<Format, string>> = {
  xlsx,
  xls,
  ods,
  pdf,
  iwork: messages.numbers,
  zip: messages.archive,
  doc: document,
  docx: document,
  odt: document,
  rtf: document,
};

/** Returns the advice for this kind of file, or null if it may be text. */
export function foreignFile(bytes: Uint8Array): string | null {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const format = formatOf(file);
  if (format !== null) return byFormat[format] ?? messages.other;
  return /^\W{0,3}\s*<(!doctype html|html|table|\?xml)/i.test(file.toString('latin1', 0, 200)) ? messages.page : null;
}

/** Returns advice if decoded text contains control characters, as a binary file does, or else null. */
export const notText = (text: string): string | null =>
  // eslint-disable-next-line no-control-regex -- the search is for control characters
  /[\u0000-\u0008\u000e-\u001a]/.test(text) ? messages.other : null;
