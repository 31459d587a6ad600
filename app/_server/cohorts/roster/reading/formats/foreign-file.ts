/** Recognises the files that the site cannot read as a roster, and explains how to get one that it can. */
import { type Format, formatOf } from '#domain/file/format.ts';

const copyInstead = 'Or copy the columns and paste them here.';
const save = (program: string, what: string, how: string) =>
  `This is ${what}. In ${program}, ${how}, then import that file. ${copyInstead}`;
const asWorkbook = 'choose File > Save As > Excel Workbook (.xlsx)';

const messages = {
  xls: save('Excel', 'an old Excel workbook', asWorkbook),
  xlsb: save('Excel', 'a binary Excel workbook', asWorkbook),
  xml: save('Excel', 'a spreadsheet in an XML format', asWorkbook),
  locked: save('Excel', 'a file with a password', 'remove the password under File > Info > Protect Workbook and save'),
  ods: save('LibreOffice', 'an OpenDocument spreadsheet', 'choose File > Save As > Excel 2007-365 (.xlsx)'),
  numbers: save('Numbers', 'a Numbers spreadsheet', 'choose File > Export To > Excel'),
  page: save('Excel', 'a web page whose table is stored elsewhere or packed', `open it and ${asWorkbook}`),
  document: `This is a text document. Copy the names and email addresses and paste them here.`,
  pdf: `This is a PDF. Copy the names and email addresses and paste them here, or ask for the list as a workbook or CSV.`,
  archive: 'This is a ZIP archive. Unzip it and import the workbook or CSV file inside.',
  other: `This isn’t a workbook or a text file. Save the roster as .xlsx or CSV and import that file.`,
};

export const pageWithoutTable = messages.page;

const { xls, ods, pdf, document } = messages;
const byFormat: Partial<Record<Format, string>> = {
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

export type FileKind = { kind: 'workbook' } | { kind: 'text' } | { kind: 'foreign'; advice: string };

export function kindOfFile(bytes: Uint8Array): FileKind {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const format = formatOf(file);
  if (format === null) return { kind: 'text' };
  if (format === 'xlsx')
    return file.includes('workbook.bin') ? { kind: 'foreign', advice: messages.xlsb } : { kind: 'workbook' };
  // Office wraps an encrypted workbook in its old container.
  const locked = format === 'xls' && file.includes(Buffer.from('EncryptedPackage', 'utf16le'));
  return { kind: 'foreign', advice: locked ? messages.locked : (byFormat[format] ?? messages.other) };
}

/** Returns advice if decoded text is binary, or a spreadsheet's own markup. Otherwise returns null. */
export function foreignText(text: string): string | null {
  // eslint-disable-next-line no-control-regex -- the search is for control characters
  if (/[\u0000-\u0008\u000e-\u001a]/.test(text)) return messages.other;
  const head = text.slice(0, 2000);
  if (/^\s*(<\?xml|<Workbook)/.test(head) && !/<(!doctype html|html)/i.test(head)) return messages.xml;
  return /^MIME-Version:/im.test(head) && /multipart\/related/i.test(head) ? messages.page : null;
}
