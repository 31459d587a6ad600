/** The facts that a suite may list. kit.d.ts describes them. */
import type { FactName } from '../../kit.d.ts';

export const factNames = [
  'too-few-answers',
  'repeated-answer',
  'stale-answer',
  'asked-nobody',
  'unconfirmed',
  'same-version',
  'changed-version',
  'low-version',
  'kept-older',
  'kept-different',
  'unsaved',
  'acted-without-saving',
  'not-restored',
  'not-resent',
  'unanswered',
  'resent-after-answer',
  'kept-waiting',
  'never-sent',
  'held-back',
] as const satisfies readonly FactName[];
