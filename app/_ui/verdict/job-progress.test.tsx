import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import { JobProgress, type Progress } from './job-progress.tsx';

const read = (view: ReactElement) => pageTextOf(renderToStaticMarkup(view));

it.each<[Progress, RegExp]>([
  [{ kind: 'queued' }, /^Queued Waiting for the judge\.$/],
  [{ kind: 'queued', ahead: 0 }, /^Queued Next in line\.$/],
  [{ kind: 'queued', ahead: 1 }, /^Queued 1 ahead in the queue\.$/],
  [{ kind: 'queued', ahead: 3, overBudget: true }, /so others go first\. 3 ahead in the queue\.$/],
  [{ kind: 'queued', ahead: 0, lacks: 'go' }, /^Queued No judge for Go is running/],
  [{ kind: 'running', schedules: 0, of: 0 }, /^Judging Preparing your code\.$/],
  [{ kind: 'running', schedules: 250, of: 1000 }, /^Judging Explored 250 of 1,000 executions\.$/],
])('a waiting learner is told what %j means', (progress, words) => {
  expect(read(<JobProgress progress={progress} connection="live" />).text).toMatch(words);
});

it('a learner who loses the connection is told that judging continues', () => {
  expect(read(<JobProgress progress={{ kind: 'sending' }} connection="lost" />).text).toContain('Judging continues');
});
