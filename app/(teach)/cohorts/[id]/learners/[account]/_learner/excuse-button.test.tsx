import { expect, it } from 'vitest';
import { markupOf } from '#app/(teach)/testing/markup.tsx';
import { ExcuseButton } from './excuse-button.tsx';

it('the button excuses a late learner, and withdraws an existing excuse', () => {
  const about = { cohort: 'c', account: 'a', kata: 'raft-election', title: 'Raft' };
  expect(markupOf(<ExcuseButton {...about} excused={false} />)).toContain('name="excused" value="yes"');
  expect(markupOf(<ExcuseButton {...about} excused />)).toContain('name="excused" value="no"');
});
