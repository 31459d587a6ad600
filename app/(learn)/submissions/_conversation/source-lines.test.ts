import { expect, test } from 'vitest';
import { failedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { askedLine, blamedLine, isWorthColouring, linesMax, sourceLines } from './source-lines.ts';

const lines = ['class Process {', '  receive(message) {', '    return 1;', '  }', '}'];

function failing(place: { line?: number; within?: string }) {
  const verdict = failedWith([ruleThat('broken', 'some-rule')], ['some-rule']);
  return { ...verdict, violations: [{ ...verdict.violations[0]!, ...place }] };
}

test('lines are counted as the judge counts them, and none hides code from its reader', () => {
  expect(sourceLines('a\r\nb\rc\u2028d\n// \u001b]cheat()\n')).toEqual({
    lines: ['a', 'b', 'c⟨U+2028⟩d', '// ␛]cheat()', ''],
    leftOut: 0,
  });
});

test('a very long source is cut, and a crafted one is not coloured', () => {
  const cut = sourceLines('x\n'.repeat(linesMax + 10));
  expect([cut.lines.length, cut.leftOut]).toEqual([linesMax, 20]);
  expect([lines, ['('.repeat(401)], Array<string>(100).fill('('.repeat(300))].map(isWorthColouring)).toEqual([
    true,
    false,
    false,
  ]);
});

test('a question starts at the blamed line, or else at the blamed function, or else at the top', () => {
  expect(blamedLine(failing({ line: 3, within: 'Process.receive' }), lines)).toBe(3);
  expect(blamedLine(failing({ within: 'Process.receive' }), lines)).toBe(2);
  expect([blamedLine(failing({}), lines), blamedLine(null, lines)]).toEqual([1, 1]);
  expect(blamedLine(failing({ line: 99 }), lines)).toBe(5);
});

test('an address selects a line only if it names a valid one', () => {
  expect(['2', '99', '0', '-1', '2x', null].map((given) => askedLine(given, lines))).toEqual([
    2,
    5,
    null,
    null,
    null,
    null,
  ]);
});
