/** Opens a file in LibreOffice Calc, and reports what it made of each cell. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

export const hasLibreOffice = (): boolean => spawnSync('soffice', ['--version']).status === 0;

/** Null if it is empty. A date is `2027-02-12T23:59:00`. */
export type OpenedCell = string | number | { date: string } | { formula: string } | null;

/**
 * The import dialog's defaults: split at commas, semicolons and tabs, and neither "Format quoted field as text" nor
 * "Detect special numbers". It names UTF-8, because version 7.4 ignores the byte order mark when it shows no dialog.
 */
const csvOptions = '--infilter=CSV:44/59/9,34,76,1,,0,false,false';

/** `locale` is such as `de_DE`. It uses a profile of its own, and returns the language that LibreOffice worked in. */
export async function openInLibreOffice(
  extension: 'csv' | 'xlsx',
  content: string | Uint8Array,
  locale: string,
): Promise<{ language: string | undefined; rows: OpenedCell[][] }> {
  const folder = await mkdtemp(join(tmpdir(), 'dojo-libreoffice-'));
  try {
    const file = join(folder, `gradebook.${extension}`);
    await writeFile(file, content);
    const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile')).href}`;
    const options = [profile, '--headless', ...(extension === 'csv' ? [csvOptions] : [])];
    await promisify(execFile)('soffice', [...options, '--convert-to', 'fods', '--outdir', folder, file], {
      env: { ...process.env, LC_ALL: `${locale}.UTF-8` },
    });
    const xml = await readFile(join(folder, 'gradebook.fods'), 'utf8');
    const rows = [...xml.matchAll(/<table:table-row\b.*?<\/table:table-row>/gs)].map(([row]) => cellsOf(row));
    return { language: /fo:language="(\w+)"/.exec(xml)?.[1], rows: rows.filter(({ length }) => length > 0) };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Leaves out the empty cells at the end. */
function cellsOf(row: string): OpenedCell[] {
  const cells = [...row.matchAll(/<table:table-cell\b([^>]*?)(?:\/>|>(.*?)<\/table:table-cell>)/gs)].flatMap(
    ([, attributes = '', body = '']) => {
      const read = (name: string) => new RegExp(` ${name}="([^"]*)"`).exec(attributes)?.[1];
      return Array<OpenedCell>(Number(read('table:number-columns-repeated') ?? 1)).fill(cellOf(read, body));
    },
  );
  return cells.slice(0, cells.findLastIndex((cell) => cell !== null) + 1);
}

function cellOf(read: (attribute: string) => string | undefined, body: string): OpenedCell {
  const [formula, date, number] = ['table:formula', 'office:date-value', 'office:value'].map(read);
  if (formula !== undefined) return { formula };
  if (date !== undefined) return { date };
  if (number !== undefined) return Number(number);
  const lines = [...body.matchAll(/<text:p>(.*?)<\/text:p>/gs)].map(([, line]) => line!.replaceAll(/<[^>]*>/g, ''));
  return lines.join('\n').replaceAll('&apos;', "'") || null;
}
