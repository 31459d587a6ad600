import Papa from 'papaparse';
import { describe, expect, it } from 'vitest';
import { formats } from './formats.ts';
import type { Cell } from './tables.ts';

async function textOf(format: keyof typeof formats, rows: Cell[][]): Promise<string> {
  async function* inBatches() {
    for (const row of rows) yield [row];
    yield [];
  }
  let text = '';
  for await (const piece of formats[format].write(['name', 'value'], inBatches())) text += piece;
  return text;
}

const parse = (text: string) => Papa.parse<string[]>(text, { skipEmptyLines: true }).data;

describe('a spreadsheet', () => {
  it('a spreadsheet reads é, quotes, commas and lines within a cell as they were', async () => {
    const names = ['Zoë “Z” d’Été', 'a,b;c', 'say "no"', 'two\r\nlines', '名前', ' spaced '];
    const rows = names.map((name) => [name, 1]);
    const text = await textOf('csv', rows);
    expect(text.startsWith('\uFEFFname,value\r\n')).toBe(true);
    expect(parse(text)).toEqual([['name', 'value'], ...names.map((name) => [name, '1'])]);
  });

  it.each(['=1+1', '+1', '-1', '@SUM(A1)', ' =1', '＝1', '=HYPERLINK("https://example.test")\nand more'])(
    'a spreadsheet finds no formula in the name %j',
    async (name) => {
      expect(parse(await textOf('csv', [[name, 2]]))[1]).toEqual([`'${name}`, '2']);
    },
  );

  it.each([
    ['Ann;=1+1;x', `"Ann;'=1+1;x"`],
    ['Ann\t@SUM(A1)', `"Ann\t'@SUM(A1)"`],
    ['Ann\r\n-1+1', `"Ann\r\n'-1+1"`],
    ['\t=1', `"'\t'=1"`],
    ['Ann; +1;"=2";;=3', `"Ann;' +1;'""=2"";;'=3"`],
  ])('a spreadsheet finds no formula in the name %j, wherever it splits cells', async (name, written) => {
    const text = await textOf('csv', [[name, 2]]);
    expect(text).toBe(`\uFEFFname,value\r\n${written},2\r\n`);
    expect(text.split(/[;\t\r\n]/).filter((cell) => /^[ "]*[=+\-@]/.test(cell))).toEqual([]);
  });

  it('a spreadsheet gets quotation marks and apostrophes only where it needs them', async () => {
    expect(
      await textOf('csv', [
        ['Anne-Marie', 'a+b@example.test'],
        ['late; stuck', 'a=b'],
      ]),
    ).toBe('\uFEFFname,value\r\nAnne-Marie,a+b@example.test\r\n"late; stuck",a=b\r\n');
  });

  it('a spreadsheet gets numbers as numbers, even negative ones, and times in UTC', async () => {
    const text = await textOf('csv', [
      [new Date(Date.UTC(2026, 10, 23, 9)), -5],
      [null, true],
    ]);
    expect(text).toBe('\uFEFFname,value\r\n2026-11-23T09:00:00.000Z,-5\r\n,true\r\n');
  });
});

it('a JSON export keeps names and values unchanged', async () => {
  const text = await textOf('json', [
    ['=1+1', -5],
    ['Zoë', null],
  ]);
  expect(JSON.parse(text)).toEqual([
    { name: '=1+1', value: -5 },
    { name: 'Zoë', value: null },
  ]);
  expect(JSON.parse(await textOf('json', []))).toEqual([]);
});
