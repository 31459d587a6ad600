import { expect, test } from 'vitest';
import { excerptOf } from './excerpt.ts';

const source = ['class Node {', '', '  vote() {', '    this.send();', '    this.save();', '  }', '', '}'].join('\n');
const shown = (line: number) =>
  excerptOf(source, line).map(({ number, text, marked }) => `${number}${marked ? '>' : ' '}${text}`);

test('an excerpt shows a line with its neighbours, without their shared indentation', () => {
  expect(shown(4)).toEqual(['3 vote() {', '4>  this.send();', '5   this.save();', '6 }']);
});

test('the first and the last line have neighbours on one side', () => {
  expect(shown(1)).toEqual(['1>class Node {', '2 ', '3   vote() {']);
  expect(shown(8)).toEqual(['6   }', '7 ', '8>}']);
});

test('a line outside the source has no excerpt', () => {
  expect(excerptOf(source, 9)).toEqual([]);
  expect(excerptOf('', 0)).toEqual([]);
});

test('a source on one endless line is cut', () => {
  expect(excerptOf('x'.repeat(70_000), 1)[0]!.text).toHaveLength(201);
});
