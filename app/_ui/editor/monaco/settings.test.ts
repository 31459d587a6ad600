import { expect, test } from 'vitest';
import { readSettings, stepFontSize } from './settings.ts';

const defaults = { wordWrap: null, fontSize: 13, vim: false };

test('the editor’s settings come back as they were stored', () => {
  const settings = { wordWrap: true, fontSize: 18, vim: true };
  expect(readSettings(JSON.stringify(settings))).toEqual(settings);
});

test.each([null, '', '{', 'null', '7', '[]', '"vim"'])(
  'the editor uses its default settings if the stored text is %j',
  (stored) => {
    expect(readSettings(stored)).toEqual(defaults);
  },
);

test('one bad setting does not reset the others', () => {
  expect(readSettings('{"wordWrap":"yes","fontSize":9000,"vim":true}')).toEqual({ ...defaults, vim: true });
});

test('the font size moves in steps and stops at both ends', () => {
  expect([stepFontSize(14, 1), stepFontSize(14, -1)]).toEqual([16, 13]);
  expect([stepFontSize(24, 1), stepFontSize(11, -1)]).toEqual([undefined, undefined]);
});
