// @slow
import { expect, it } from 'vitest';
import { parseArguments } from './arguments.ts';
import { readReport } from './read-report.ts';

const slug = 'github-2018-10-21';
const parse = (line: string) => parseArguments(line.split(' '));

it('import-text accepts an incident in upper or lower case, and a flag anywhere', () => {
  expect(parse('GitHub-2018-10-21 a.html')).toMatchObject({ incident: { slug }, path: 'a.html', confirmed: false });
  expect(parse(`--yes ${slug} a.html`)).toMatchObject({ kind: 'store', confirmed: true });
  expect(parse(`${slug} --undo`)).toMatchObject({ kind: 'undo' });
});

it.each(['githib-2018-10-21', 'github-2018', 'github_2018_10_21'])(
  'import-text suggests the nearest incident for %s',
  (typed) => {
    expect(() => parse(`${typed} a.html`)).toThrow(`Did you mean ${slug}`);
  },
);

it.each([slug, '--undo', `${slug} a b`, `${slug} a --undo`, `${slug} a --force`, `${slug} --show --undo`])(
  'import-text answers “%s” with its usage',
  (line) => expect(() => parse(line)).toThrow('usage:'),
);

it('import-text says why it cannot read a path', async () => {
  await expect(readReport('no-such.html')).rejects.toThrow('there is no such file');
  await expect(readReport(import.meta.dirname)).rejects.toThrow('it is a folder');
  await expect(readReport('/dev/zero')).rejects.toThrow('larger than 50 MB. Save the page as');
});
