/** At full depth, opens both plain gradebooks in a real LibreOffice. */
import { describe, expect, test } from 'vitest';
import { isFull } from '#contract/testing/depth.ts';
import { plainCsv, plainWorkbook } from './plain.ts';
import { hasLibreOffice, openInLibreOffice } from './testing/libreoffice.ts';
import { someGradebook, zoe } from './testing/some-gradebook.ts';

const runs = isFull && hasLibreOffice();
if (isFull && !runs) process.stderr.write('Skipped the tests in LibreOffice. Install the package libreoffice-calc.\n');

const grades = [25, null, 20, { date: '2026-10-03T10:06:00' }, 'no', 5, { date: '2026-11-03T00:30:00' }, 'yes'];
const zeros = [
  'formula@example.test',
  0,
  'awaiting review, not on the roster, Raft leader election: lacks only a review',
  0,
  null,
  'excused',
  0,
  null,
  'yes',
];

describe.runIf(runs).each(['de_DE', 'en_US', 'en_GB'])('LibreOffice with the locale %s @full', (locale) => {
  test('LibreOffice reads the workbook’s ids as text, its points as numbers and its dates as dates', async () => {
    const { rows } = await openInLibreOffice('xlsx', await plainWorkbook(someGradebook()), locale);
    expect(rows.slice(1)).toEqual([
      ['0012345', '01', zoe.name, zoe.email, ...grades],
      [null, null, '=1+1', ...zeros],
      ['1E5', '01', 'Never Came', 'never@example.test', null, 'not joined'],
    ]);
  });

  test('LibreOffice reads the CSV file’s points as numbers and its dates as dates, but drops an id’s leading zeros', async () => {
    const { language, rows } = await openInLibreOffice('csv', plainCsv(someGradebook()), locale);
    expect(language).toBe(locale.slice(0, 2));
    expect(rows[0]![0]).toBe('student_id');
    expect(rows.slice(1, 3)).toEqual([
      [12_345, 1, zoe.name, zoe.email, ...grades, 25, 'Europe/Berlin'],
      [null, null, "'=1+1", ...zeros, 25, 'Europe/Berlin'],
    ]);
  });
});
