import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import type { SpottingResult } from '#server/work/spotting/answer.ts';
import { Done } from './done.tsx';
import { Result } from './result.tsx';

const read = (view: ReactElement) => pageTextOf(renderToStaticMarkup(view));

const shown: SpottingResult['shown'] = ['happens-before', 'vector-clocks'];

it.each<[heading: string, picked: SpottingResult['picked']]>([
  ['Correct', shown],
  ['Partly correct', ['happens-before', 'quorums']],
  ['Incorrect', ['quorums', 'idempotency']],
])('the drill says “%s” to a learner who picks %j', (heading, picked) => {
  const wrong = picked.filter((id) => !shown.includes(id)).map((id) => ({ id, why: 'Not here.' }));
  const result: SpottingResult = {
    kind: 'answered',
    earlier: false,
    right: wrong.length === 0,
    picked,
    shown,
    why: '',
    wrong,
    tempting: [],
    againAt: null,
  };
  const view = read(<Result result={result} headingRef={null} onNext={() => undefined} pending={false} />);
  expect(view.each('h2')).toEqual([heading]);
  expect(view.text.includes('(you missed vector clocks)')).toBe(heading === 'Partly correct');
  expect(view.text).not.toMatch(/already answered|see it again/);
});

it('a learner can go on past the day’s limit of new stories', () => {
  const view = read(<Done returnAt={null} held={{ perDay: 10, unmet: 32, until: new Date(0) }} />);
  expect(view.text).toMatch(/up to 10 new stories a day.*You have 32 left/);
  expect(view.targetsOf('Continue with new stories')).toEqual(['/spotting?more=1']);
});
