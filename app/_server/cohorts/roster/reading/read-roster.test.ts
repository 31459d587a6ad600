import iconv from 'iconv-lite';
import { expect, it } from 'vitest';
import type { LegacyEncoding } from '#contract/roster/row.ts';
import { readFile, readText, type Read } from './read-roster.ts';

const people = (read: Read): string[] =>
  read.kind === 'read' ? read.reading.rows.map(({ row, name, email }) => `${row} ${name} <${email}>`) : [read.message];
const how = (read: Read): string => (read.kind === 'read' ? read.reading.how : read.message);

const german =
  'Name;Vorname;E-Mail;Gruppe\r\nMöller;Kerstin;kerstin@example.test;A\r\nØstergaard;Zoë;zoe@example.test;B\r\n';
const germans = ['2 Kerstin Möller <kerstin@example.test>', '3 Zoë Østergaard <zoe@example.test>'];

it.each([
  ['UTF-8', iconv.encode(german, 'utf-8')],
  ['UTF-8 with a mark', iconv.encode(german, 'utf-8', { addBOM: true })],
  ['UTF-16 as Excel saves it', iconv.encode(german, 'utf-16le', { addBOM: true })],
  ['UTF-16 without a mark', iconv.encode(german, 'utf-16le')],
  ['UTF-16, big end first', iconv.encode(german, 'utf-16be')],
  ['Windows-1252', iconv.encode(german, 'windows-1252')],
  ['a file of an old Mac', iconv.encode(german.replaceAll('\r\n', '\r'), 'windows-1252')],
])('an import reads the same people from %s', async (_, bytes) => {
  expect(people(await readFile(bytes))).toEqual(germans);
});

it('an import reads Windows-1252’s own characters, such as Š and €', async () => {
  const read = await readFile(iconv.encode('name,email\n“Žofie” Šœ€,zofie@example.test\n', 'windows-1252'));
  expect(people(read)).toEqual(['2 “Žofie” Šœ€ <zofie@example.test>']);
});

it('an import says which encoding it assumed, and reads the file in another one when asked', async () => {
  const bytes = iconv.encode('Nazwisko;Imię;E-mail\nŻółkiewska;Łucja;lucja@example.test\n', 'windows-1250');
  expect(how(await readFile(bytes))).toBe(
    '1 row, separated by semicolons. Headings in row 1. Read as Western European text.',
  );
  const polish: LegacyEncoding = 'windows-1250';
  expect(people(await readFile(bytes, { encoding: polish }))).toEqual(['2 Łucja Żółkiewska <lucja@example.test>']);
});

it('an import stays with UTF-8 if a single byte is broken', async () => {
  const text = Buffer.from('name,email\nZoë Ünal Çağrı Şöğüt Ñandú Ölmez,zoe@example.test\nIn#s,ines@example.test\n');
  text[text.indexOf('#')] = 0xea;
  expect(people(await readFile(text))).toEqual([
    '2 Zoë Ünal Çağrı Şöğüt Ñandú Ölmez <zoe@example.test>',
    '3 In\ufffds <ines@example.test>',
  ]);
});

const ada = 'Ada Lovelace <ada@example.test>';
const grace = 'Grace Hopper <grace@example.test>';

it.each([
  ['a separator named in the first line', 'sep=;\nname;email\nAda Lovelace;ada@example.test', [`2 ${ada}`]],
  ['no headings at all', 'ada@example.test,Ada Lovelace\ngrace@example.test,Grace Hopper', [`1 ${ada}`, `2 ${grace}`]],
  [
    'one column for the whole name, family name first',
    '"Last name, First name","E-mail"\n"Lovelace, Ada","ada@example.test"',
    [`2 ${ada}`],
  ],
  [
    'two columns, family name first',
    'Surname\tGiven name\tEmail address\nLovelace\tAda\tada@example.test',
    [`2 ${ada}`],
  ],
  [
    'a title above the headings',
    'Distributed systems 8;;\n;;\nNr.;Nom;Prénom;Courriel\n1;Lovelace;Ada;ada@example.test',
    [`4 ${ada}`],
  ],
  ['a rule under the headings', '| Name | E-mail |\n|---|---|\n| Ada Lovelace | ada@example.test |', [`3 ${ada}`]],
  [
    'headings that come again',
    `name,email\nAda Lovelace,ada@example.test\nname,email\nGrace Hopper,grace@example.test`,
    [`2 ${ada}`, `4 ${grace}`],
  ],
  [
    'a cell that holds both',
    'No;Name;E-mail;Group\n1;Ada Lovelace;ada@example.test;Red\n2;Grace Hopper <grace@example.test>;;Red',
    [`2 ${ada}`, `3 ${grace}`],
  ],
  [
    'a word after an address, and two addresses in one cell, which somebody has to choose from',
    'Name,E-mail\nAda Lovelace,ada@example.test (home)\nGrace Hopper,"grace@example.test, hopper@example.test"\nAlan Turing,alan@example.test',
    [`2 ${ada}`, '3 Grace Hopper <grace@example.test, hopper@example.test>', '4 Alan Turing <alan@example.test>'],
  ],
  [
    'headings alone to tell its columns',
    'ID;Name;E-mail;Group\n1;Di Zed;;Red\nAda Lovelace <ada@example.test>',
    ['2 Di Zed <>', `3 ${ada}`],
  ],
  [
    'a tutor beside everybody, and no headings',
    'Ada\tLovelace\tada@example.test\tProf Turing\tturing@example.test\nGrace\tHopper\tgrace@example.test\tProf Turing\tturing@example.test\nEdsger\tDijkstra\tedsger@example.test\tProf Turing\tturing@example.test',
    [`1 ${ada}`, `2 ${grace}`, '3 Edsger Dijkstra <edsger@example.test>'],
  ],
  [
    'columns that are nobody’s name',
    '1815;Ada Lovelace;Group 1;ada@example.test;\n1906;Grace Hopper;Group 1;grace@example.test;',
    [`1 ${ada}`, `2 ${grace}`],
  ],
  [
    'groups and no names',
    'E-mail;Group\nada@example.test;Red\ngrace@example.test;Blue\nedsger@example.test;Red\nalan@example.test;Blue',
    ['2  <ada@example.test>', '3  <grace@example.test>', '4  <edsger@example.test>', '5  <alan@example.test>'],
  ],
  [
    'empty rows, which count',
    'name,email,\n,,\nAda Lovelace,ada@example.test,\n,,\nGrace Hopper,grace@example.test,',
    [`3 ${ada}`, `5 ${grace}`],
  ],
  [
    'a Dutch name in three parts',
    'Voornaam;Tussenvoegsel;Achternaam;E-mailadres\nAnouk;van der;Berg;anouk@example.test',
    ['2 Anouk van der Berg <anouk@example.test>'],
  ],
  [
    'a teacher’s address in every row',
    'Student;Tutor e-mail;E-mail\nAda Lovelace;tutor@example.test;ada@example.test\nGrace Hopper;tutor@example.test;grace@example.test',
    [`2 ${ada}`, `3 ${grace}`],
  ],
  [
    'a name with a comma and no quotation marks',
    'Name,E-mail\nLovelace, Ada,ada@example.test\nHopper, Grace,grace@example.test',
    [`2 ${ada}`, `3 ${grace}`],
  ],
  [
    'a lone quotation mark',
    'name,email\n"Ada Lovelace,ada@example.test\nGrace Hopper,grace@example.test',
    ['2 "Ada Lovelace <ada@example.test>', `3 ${grace}`],
  ],
  ['cells that a spreadsheet must not compute', 'name,email\nAda Lovelace,"=""ada@example.test"""', [`2 ${ada}`]],
  ['Japanese columns', '姓,名,メールアドレス\n山田,太郎,taro@example.test', ['2 山田 太郎 <taro@example.test>']],
])('an import reads a table with %s', (_, text, expected) => {
  expect(people(readText(text))).toEqual(expected);
});

it('an import keeps rows with a missing or mistyped address, for the instructor to correct', () => {
  const text = 'Inês Carvalho;ines.example.test\nAda Lovelace;ada@example.test\nGrace Hopper;';
  expect(people(readText(text))).toEqual(['1 Inês Carvalho <ines.example.test>', `2 ${ada}`, '3 Grace Hopper <>']);
});

it.each([
  ['Ann Lee', 'Ann Lee'],
  // Each contains a word that could be a heading.
  ['Ismail Kaya', 'Ismail Kaya'],
  ['Philippe Demailly', 'Philippe Demailly'],
  ['Adi', 'Adi'],
  ['J.R. Tolkien', 'J.R. Tolkien'],
  // Unrecognised words become a row to fix, which the instructor can leave out.
  ['Distributed systems 8', 'Distributed systems 8'],
])('an import does not mistake a first person without an address for a heading: %s', (first, name) => {
  for (const [separator, comma] of [',', ';', '\t'].flatMap((mark) => [[mark, mark] as const, [mark, ''] as const])) {
    const text = `${first}${comma}\nAda Lovelace${separator}ada@example.test\nGrace${separator}grace@example.test`;
    expect(people(readText(text))).toEqual([`1 ${name} <>`, `2 ${ada}`, '3 Grace <grace@example.test>']);
  }
});

it.each([
  ['Ann Lee;no e-mail;Red', 'Ann Lee'],
  ['Ann Lee;;E-mail', 'Ann Lee'],
  ['Ann Lee;;Participant', 'Ann Lee'],
  ['Ad;;Student', 'Ad'],
])('an import does not mistake a person for a heading because of a note about them: %s', (noted, name) => {
  const ada = 'Ada Lovelace;ada@example.test;Red';
  const grace = 'Grace Hopper;grace@example.test;Blue';
  for (const list of [
    [noted, ada, grace],
    [ada, noted, grace],
    ['Name;E-mail;Note', ada, grace, noted],
  ]) {
    const read = readText(list.join('\n'));
    expect(read.kind === 'read' && read.reading.rows.map((row) => row.name).toSorted()).toEqual(
      ['Ada Lovelace', 'Grace Hopper', name].toSorted(),
    );
  }
});

it('an import leaves out a title above the headings, and says so', () => {
  const read = readText('Distributed systems 8\nName,E-mail\nAda Lovelace,ada@example.test');
  expect(people(read)).toEqual([`3 ${ada}`]);
  expect(how(read)).toContain('Title and headings in rows 1 to 2.');
});

it('an import reads names and addresses on alternate lines', () => {
  const lines = ['Ada Lovelace', 'ada@example.test', '', 'Grace Hopper', 'grace@example.test'];
  expect(people(readText(lines.join('\n')))).toEqual([`1 ${ada}`, `2 ${grace}`]);
  const reversed = ['ada@example.test', 'Ada Lovelace', 'grace@example.test', 'Grace Hopper'];
  expect(people(readText(`E-mail\nName\n${reversed.join('\n')}`))).toEqual([`1 ${ada}`, `2 ${grace}`]);
});

it.each([
  ['lines with the address in brackets', `${ada}\n${grace}`],
  ['lines that begin with the address', 'ada@example.test Ada Lovelace\n\ngrace@example.test Grace Hopper'],
  ['a mail program’s list', `${ada}; "Hopper, Grace" <grace@example.test>`],
  [
    'a list with commas between people and in their names',
    'Lovelace, Ada <ada@example.test>, Hopper, Grace <grace@example.test>,',
  ],
  ['names that come twice', `Ada Lovelace,${ada}\nGrace Hopper,${grace}`],
  ['people with nothing between them', `${ada} ${grace}`],
  ['two people on a line, in cells', 'Ada Lovelace,ada@example.test,Grace Hopper,grace@example.test'],
  ['a numbered list', '1. Ada Lovelace: ada@example.test\n2. Grace Hopper (grace@example.test)'],
])('an import reads %s', (_, text) => {
  expect(people(readText(text))).toEqual([`1 ${ada}`, `2 ${grace}`]);
});

it.each([
  'ada@example.test, grace@example.test;',
  'ada@example.test\ngrace@example.test',
  'ada@example.test grace@example.test',
  'E-mail\nada@example.test; grace@example.test',
  'ada@example.test <ada@example.test>, grace@example.test<mailto:grace@example.test>',
])('an import leaves names empty if there are only addresses: %j', (text) => {
  expect(people(readText(text))).toEqual(['1  <ada@example.test>', '2  <grace@example.test>']);
});

it('an import keeps an address without its @ in a list of addresses', () => {
  const text = 'ada@example.test, ines.example.test, grace@example.test';
  expect(people(readText(text))).toEqual([
    '1  <ada@example.test>',
    '2  <ines.example.test>',
    '3  <grace@example.test>',
  ]);
});

it.each([
  ['a binary Excel workbook', 'PK\u0003\u0004 xl/workbook.bin'],
  [
    'a file with a password',
    `\u00d0\u00cf\u0011\u00e0${Buffer.from('EncryptedPackage', 'utf16le').toString('latin1')}`,
  ],
  ['a spreadsheet in an XML format', '<?xml version="1.0"?><Workbook><Table>'],
  ['an OpenDocument spreadsheet', 'PK\u0003\u0004mimetypeapplication/vnd.oasis.opendocument.spreadsheet'],
  ['a Numbers spreadsheet', 'PK\u0003\u0004 Index/Document.iwa'],
  ['an old Excel workbook', '\u00d0\u00cf\u0011\u00e0\u00a1\u00b1'],
  ['a PDF', '%PDF-1.7'],
  ['a web page', '<html><frameset><frame src="list_files/sheet001.htm">'],
])('an import recognises %s, and says so', async (what, content) => {
  expect(how(await readFile(Buffer.from(content, 'latin1')))).toContain(`This is ${what}`);
});

it('an import says what a list lacks, or which limit it exceeds', async () => {
  expect(how(readText(' \n'))).toBe('The list is empty.');
  expect(how(readText('name,town\nAda,London'))).toContain('No email addresses found.');
  expect(how(readText('ada@example.test\n'.repeat(2001)))).toContain('A roster can have at most 2000.');
  expect(how(await readFile(new Uint8Array(1_000_001)))).toContain('larger than 1 MB');
});

it.each([',', ';;;', '\t\t', '"",""', '', ' , ', '2,,', ',,,0'])(
  'an import counts empty rows of %j only in the row numbers @slow',
  (empty) => {
    const gap = `${empty}\n`.repeat(12_000);
    const read = readText(`${gap}Name,Email\n${gap}Ada,ada@example.test\n${gap}Grace,grace@example.test\n${gap}`);
    expect(people(read)).toEqual(['24002 Ada <ada@example.test>', '36003 Grace <grace@example.test>']);
    expect(how(read)).toBe('2 rows, separated by commas. Headings in row 12001.');
  },
);

it('an import reads 2,000 people with empty rows between them', () => {
  const rows = Array.from({ length: 2000 }, (_, index) => `Ada,ada${index}@example.test\n${',\n'.repeat(9)}`);
  expect(people(readText(rows.join('')))).toHaveLength(2000);
});

it('an import refuses a line with far more names than a roster has', () => {
  expect(how(readText(`${'a b;'.repeat(150_000)}ada@example.test;grace@example.test`))).toBe(
    'A line of this list has too many entries. A roster can have at most 2000.',
  );
});
