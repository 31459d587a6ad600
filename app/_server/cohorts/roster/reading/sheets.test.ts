// @slow
/** Workbooks and web pages. The workbooks are written part by part, because each program writes them differently. */
import { strToU8, unzipSync, zipSync } from 'fflate';
import iconv from 'iconv-lite';
import { expect, it } from 'vitest';
import { readApart } from './read-apart.ts';
import { readFile } from './read-roster.ts';
import { d, dale, linesOf, n, nneka, t, tomas } from './testing/lines.ts';

const relations = (all: readonly (readonly [id: string, type: string, target: string])[]) =>
  `<Relationships>${all.map(([id, type, target]) => `<Relationship Id="${id}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${type}" Target="${target}"/>`).join('')}</Relationships>`;

/** `sheets` holds each sheet's XML by its name. A name in brackets is hidden. */
function workbook(sheets: Record<string, string>, parts: Record<string, string> = {}): Uint8Array {
  const names = Object.keys(sheets);
  const listed = names.map(
    (name, at) =>
      `<sheet name="${name}" sheetId="${at + 1}" r:id="s${at}"${name.startsWith('(') ? ' state="hidden"' : ''}/>`,
  );
  const files = {
    'xl/workbook.xml': `<workbook><sheets>${listed.join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': relations(names.map((_, at) => [`s${at}`, 'worksheet', `worksheets/${at}.xml`])),
    ...Object.fromEntries(
      names.map((name, at) => [`xl/worksheets/${at}.xml`, `<worksheet>${sheets[name]}</worksheet>`]),
    ),
    ...parts,
  };
  return zipSync(Object.fromEntries(Object.entries(files).map(([path, xml]) => [path, strToU8(xml)])), { level: 1 });
}

/** A cell is either text or its own XML. None says where it is, as in many generated workbooks. */
const cell = (value: string) => (value.startsWith('<') ? value : `<c t="inlineStr"><is><t>${value}</t></is></c>`);
const rows = (...all: string[][]) => all.map((row) => `<row>${row.map(cell).join('')}</row>`).join('');
const sheet = (...all: string[][]) => `<sheetData>${rows(...all)}</sheetData>`;
const roster = sheet(['Name', 'Email'], ['Nneka Okafor', n], ['Tomás Ruiz', t]);

it('an import reads a workbook in the child process', async () => {
  const base64 = Buffer.from(workbook({ Roster: roster })).toString('base64');
  expect(linesOf(await readApart({ kind: 'file', base64 }))).toEqual([nneka, tomas]);
}, 60_000);

it('an import takes the sheet with the class, and another if the instructor chooses it', async () => {
  const others = sheet(['Name', 'Email'], ['A', 'a@home.example'], ['B', 'b@home.example'], ['C', 'c@home.example']);
  const file = workbook({
    Cover: sheet(['Class list'], ['Contact', 'office@campus.example']),
    Empty: '<sheetData/>',
    '(Old)': others,
    Parents: others,
    'Section A': roster,
    'Section B': sheet(['Dale Whitlock', d]),
  });
  const read = await readFile(file);
  expect(linesOf(read)).toEqual([nneka, tomas]);
  const names = ['Cover (1 row)', '(Old) (3 rows)', 'Parents (3 rows)', 'Section A (2 rows)', 'Section B (1 row)'];
  expect(read).toMatchObject({ reading: { sheets: { names, taken: 3 } } });
  expect(linesOf(await readFile(file, { sheet: 4 }))).toEqual([dale]);
});

it('an import reads ids that are stored as numbers, with the zeros that their format shows', async () => {
  const styles =
    '<styleSheet><numFmts><numFmt numFmtId="164" formatCode="0000000"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></styleSheet>';
  const ids = sheet(
    ['Student ID', 'Name', 'Email'],
    ['<c s="1"><v>41</v></c>', 'Nneka Okafor', n],
    ['<c><v>1.2345678E7</v></c>', 'Tomás Ruiz', t],
    ['<c><v>20310000000000043</v></c>', 'Dale Whitlock', d],
  );
  expect(linesOf(await readFile(workbook({ ids }, { 'xl/styles.xml': styles })))).toEqual([
    `${nneka} #0000041`,
    `${tomas} #12345678`,
    `${dale} #20310000000000043`,
  ]);
});

it.each([
  ['&quot;S&quot;0000000', 'S0012345'],
  ['000-000-000', '000-012-345'],
  ['\\A00\\.000\\.000', 'A00.012.345'],
  ['00&#34;/0;&#x22;00', '123/0;45'],
  ['[Blue][$-409]\\u######_);\\-0', 'u12345'],
  ['[&lt;=9999]0000;[&gt;12345]0;000\\ 000', '012 345'],
  ['&quot;S&quot;General', 'S12345'],
  ['#,##0.00', '12345'],
  ['0E+00', '12345'],
  [';;;', '12345'],
  ['&quot;S&quot;@', 'S12345', 'str'],
  ['0000000', '12345', 'str'],
])('an import reads 12345 in the format %s as %s', async (format, id, type = 'n') => {
  const styles = `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="${format}"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></styleSheet>`;
  const ids = sheet(
    [],
    ['<c/>', 'Student ID', 'Name', 'Email'],
    ['<c/>', `<c s="1" t="${type}"><v>12345</v></c>`, 'Nneka Okafor', n],
  );
  expect(linesOf(await readFile(workbook({ ids }, { 'xl/styles.xml': styles })))).toEqual([`${nneka} #${id}`]);
});

it.each([
  '<c t="d"><v>14:15:00</v></c>',
  '<c t="d"><v>PT1H30M</v></c>',
  '<c t="b"><v>true</v></c>',
  '<c t="str"><f>A1</f></c>',
  '<c t="s"><v/></c>',
  '<c t="e"><f>1/0</f></c>',
  '<c t="inlineStr"><v>late</v></c>',
  '<c t="text"><v>late</v></c>',
])('an import reads a workbook that has the cell %s', async (odd) => {
  const cells = sheet(['Note', 'Name', 'Email'], [odd, 'Nneka Okafor', n]);
  expect(linesOf(await readFile(workbook({ cells })))).toEqual([nneka]);
});

it.each<[string, (path: string) => string]>([
  ['backslashes', (path) => path.replaceAll('/', '\\')],
  ['capitals', (path) => path.toUpperCase()],
  ['a leading dot', (path) => `./${path}`],
])('an import reads a workbook whose paths have %s', async (_, spell) => {
  const parts = {
    'xl/sharedStrings.xml': '<sst><si><t>Nneka Okafor</t></si></sst>',
    'xl/_rels/workbook.xml.rels': relations([['s0', 'worksheet', spell('worksheets/0.xml')]]),
  };
  const entries = Object.entries(unzipSync(workbook({ Roster: sheet(['<c t="s"><v>0</v></c>', n]) }, parts)));
  const file = zipSync(Object.fromEntries(entries.map(([path, part]) => [spell(path), part])));
  expect(linesOf(await readFile(file))).toEqual([nneka]);
});

it.each<[string, (file: Buffer) => Buffer]>([
  ['padded it with zeros', (file) => Buffer.concat([file], 10_240)],
  ['wrote backslashes in an entry alone', (file) => file.fill('\\', file.indexOf('xl/') + 2, file.indexOf('xl/') + 3)],
  ['was ready to split it', withSplitMark],
])('an import reads a workbook whose packer %s', async (_, repack) => {
  expect(linesOf(await readFile(repack(Buffer.from(workbook({ Roster: roster })))))).toEqual([nneka, tomas]);
});

/** The mark moves every entry, and the list, by four bytes. */
function withSplitMark(file: Buffer): Buffer {
  const marked = Buffer.concat([Buffer.from('PK00'), file]);
  const entries = [...marked.toString('latin1').matchAll(new RegExp(`PK${String.fromCharCode(1, 2)}`, 'g'))];
  for (const at of [...entries.map(({ index }) => index + 42), marked.length - 6])
    marked.writeUInt32LE(marked.readUInt32LE(at) + 4, at);
  return marked;
}

it('an import reads rich text, links and formulas under a merged title', async () => {
  const rich =
    '<c t="inlineStr"><is><r><t xml:space="preserve">Nneka </t></r><r><rPr><b/></rPr><t>Okafor</t></r></is></c>';
  const formula = `<c t="str"><f>HYPERLINK("mailto:${d}","Email")</f><v>Email</v></c>`;
  const cells = sheet(
    ['Distributed Systems', '<c/>'],
    ['Name', 'Email'],
    [rich, n],
    ['<c t="s"><v>0</v></c>', 'Send email'],
    ['Dale Whitlock', formula],
  );
  const links =
    '<mergeCells><mergeCell ref="A1:B1"/></mergeCells><hyperlinks><hyperlink ref="B3" r:id="old"/><hyperlink ref="B4" r:id="t"/></hyperlinks>';
  const parts = {
    'xl/sharedStrings.xml': '<sst><si><r><t xml:space="preserve">Ruiz, </t></r><r><t>Tomás</t></r></si></sst>',
    // A link that was copied down the column must not overrule the address that the cell shows.
    'xl/worksheets/_rels/0.xml.rels': relations([
      ['old', 'hyperlink', 'mailto:old@campus.example'],
      ['t', 'hyperlink', `mailto:${t}?subject=Hello`],
    ]),
  };
  expect(linesOf(await readFile(workbook({ Roster: cells + links }, parts)))).toEqual([nneka, tomas, dale]);
});

it('an import gives a merged section to each person beside it, but never a merged address', async () => {
  const cells = sheet(
    ['Section', 'Name', 'Email'],
    ['A', 'Nneka Okafor', n],
    ['<c/>', 'Tomás Ruiz', t],
    ['<c/>', 'Dale Whitlock', d],
    ['B', 'Pat Moss'],
  );
  const merges = '<mergeCells><mergeCell ref="A2:A3"/><mergeCell ref="C4:C5"/></mergeCells>';
  const expected = [`${nneka} §A`, `${tomas} §A`, dale, 'Pat Moss <> §B'];
  expect(linesOf(await readFile(workbook({ Roster: cells + merges })))).toEqual(expected);
});

it('an import refuses a workbook that understates the size of a sheet, wherever that cuts it', async () => {
  const file = Buffer.from(workbook({ Roster: roster }));
  // The unpacked size stands 22 bytes before an entry's name in the archive's directory.
  const at = file.lastIndexOf('xl/worksheets/0.xml') - 22;
  for (let size = file.readUInt32LE(at) - 1; size >= 0; size--) {
    file.writeUInt32LE(size, at);
    expect(linesOf(await readFile(file))).toEqual([expect.stringContaining('damaged or incomplete')]);
  }
});

it('an import reads elements with a prefix, and ignores empty cells however far away they are', async () => {
  const far = roster.replace('</sheetData>', '<row r="1048576"><c r="XFD1048576" s="0"/></row>$&');
  const prefixed = `<dimension ref="A1:XFD1048576"/>${far}`.replaceAll(/<(\/?)/g, '<$1x:');
  expect(linesOf(await readFile(workbook({ Roster: prefixed })))).toEqual([nneka, tomas]);
});

it.each([
  [
    'unpacks to more than 32 MB',
    () => workbook({ Roster: roster }, { 'xl/sharedStrings.xml': ' '.repeat(32_000_000) }),
  ],
  [
    'span more than 5 million cells',
    () => workbook({ Roster: '<sheetData><row r="1048576"><c r="CV1048576"><v>1</v></c></row></sheetData>' }),
  ],
  ['damaged or incomplete', () => workbook({ Roster: roster }).slice(0, 400)],
  ['No email addresses found', () => workbook({ Roster: sheet(['Name'], ['Nneka Okafor']) })],
  [
    'This list has 2001 rows',
    () => workbook({ Roster: sheet(...Array.from({ length: 2001 }, (_, at) => ['Ada', `a${at}@campus.example`])) }),
  ],
])(
  'an import refuses a workbook with “%s”',
  async (words, make) => {
    expect(linesOf(await readFile(make()))).toEqual([expect.stringContaining(words)]);
  },
  60_000,
);

const tr = (...cells: string[]) => `<tr>${cells.map((one) => (/^<t[dh]/.test(one) ? one : `<td>${one}`)).join('')}`;
const table = (...lines: string[]) => `<table>${lines.join('\n')}</table>`;
const people = [tr('Nneka Okafor', n), tr('Tomás Ruiz', t)];

it.each([
  [
    'entities and line breaks',
    table(
      tr('Name', 'E-mail'),
      tr('Okafor,<br>Nneka', `&nbsp;${n}`),
      tr('<b>Tom&aacute;s</b> Ruiz', t.replace('@', '&#64;')),
    ),
    [nneka, tomas],
  ],
  [
    'a layout around it',
    `<!-- report --><style>td{}</style>${table(tr('Help: office@campus.example'), tr(table(tr('Name', 'Email'), ...people)))}`,
    [nneka, tomas],
  ],
  [
    'merged cells',
    table(
      tr('<th colspan=4>Class list'),
      tr('<th rowspan=2>Section', '<th colspan=2>Name', '<th rowspan=2>Email'),
      tr('<th>Last', '<th>First'),
      tr('<td rowspan=2>A', 'Okafor', 'Nneka', n),
      tr('Ruiz', 'Tomás', t),
    ),
    [`${nneka} §A`, `${tomas} §A`],
  ],
  [
    'addresses behind icons',
    table(tr('Student Name', ''), tr('Okafor, Nneka', `<a href="mailto:${n}"><img alt="E-mail"></a>`)),
    [nneka],
  ],
  [
    'addresses behind names',
    table(
      tr('Name', 'Advisor'),
      tr(`<a href="mailto:${n}">Okafor, Nneka</a>`, '<a href="mailto:ihale@campus.example">Ira Hale</a>'),
    ),
    [nneka],
  ],
  [
    'a table per section',
    table(tr('Name', 'Email'), people[0]!) + table(tr('Name', 'Email'), people[1]!),
    [nneka, tomas],
  ],
  ['spans beyond reason', table(tr('<td colspan=99999999>Title'), tr('Name', 'Email'), ...people), [nneka, tomas]],
])('an import reads a web page with %s', async (_, page, expected) => {
  for (const bytes of [
    Buffer.from(page),
    iconv.encode(page, 'windows-1252'),
    iconv.encode(page, 'utf-16le', { addBOM: true }),
  ])
    expect(linesOf(await readFile(bytes))).toEqual(expected);
});

it('an import reads a web page in the encoding that it names', async () => {
  const page = `<meta http-equiv="Content-Type" content="text/html; charset=iso-8859-2">${table(tr('Łucja Żak', n))}`;
  expect(linesOf(await readFile(iconv.encode(page, 'iso-8859-2')))).toEqual([`Łucja Żak <${n}>`]);
});
