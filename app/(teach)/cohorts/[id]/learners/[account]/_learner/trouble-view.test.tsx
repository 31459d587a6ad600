import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { Trouble } from '#server/summaries/learner/trouble.ts';
import { TroubleView } from './trouble-view.tsx';

function excerptOf(source: string, line: number): string[] {
  const trouble: Trouble = {
    kata: 'raft-election',
    submission: 'id',
    rule: null,
    ruleTitle: null,
    alike: 1,
    judged: 1,
    language: 'typescript',
    source,
    line,
    shown: { kind: 'ending', text: 'It threw.', counterexample: null },
  };
  const html = renderToStaticMarkup(<TroubleView trouble={trouble} title="Raft" cohort={null} />);
  return [...html.matchAll(/<(mark|span) data-line="(\d+)".*?>(.*)/g)].map(
    ([, tag, number, text]) => `${number}${tag === 'mark' ? '>' : ' '}${text}`,
  );
}

test('the excerpt marks the line at fault among its neighbours', () => {
  const source = 'a\r\nb\nc\rd\ne\nf\ng';
  expect(excerptOf(source, 4)).toEqual(['2 b', '3 c', '4>d', '5 e', '6 f']);
  expect(excerptOf(source, 1)).toEqual(['1>a', '2 b', '3 c']);
  expect(excerptOf(source, 7)).toEqual(['5 e', '6 f', '7>g']);
});

test('a line outside the source has no excerpt', () => {
  expect(excerptOf('a', 2)).toEqual([]);
  expect(excerptOf('a', 0)).toEqual([]);
});

test('the excerpt cuts an endless line', () => {
  expect(excerptOf('x'.repeat(70_000), 1)).toEqual([`1>${'x'.repeat(200)}…`]);
});
