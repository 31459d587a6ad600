'use client';
/** Appears above the verdict once the attempt has passed, with its result and the way to the page after it. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { checkArgument } from '#content/prose/argument.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import type { SubmissionState } from '#contract/job/progress.ts';
import { counted } from '#contract/text/counted.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import type { Followed } from '#ui/job/job.ts';
import { argumentOf } from '../editor/use-solution.ts';
import { passedSentence } from '../props/result.ts';
import type { Onward } from '../props/select-onward.ts';

interface ResultLineProps {
  /** The open attempt's row, if there is one. */
  row: AttemptRow | null;
  kata: Kata;
  attempts: readonly AttemptRow[];
  prose: Prose | null;
  onward: Onward | null;
  /** The submission whose verdict is shown below. */
  below: Followed<SubmissionState> | null;
}

export function ResultLine({ row, kata, attempts, prose, onward, below }: ResultLineProps) {
  const sentence = row && passedSentence(row, attempts);
  if (!row?.passed || !sentence) return null;
  const check = kata.prose === 'argument' ? checkArgument({ argument: argumentOf(prose) }) : null;
  const open = row.state.kind === 'open';
  const verdict = below?.state.kind === 'done' ? below.state.verdict : null;
  const failed = verdict !== null && verdict.kind !== 'passed' && verdict.kind !== 'internal-error';
  const isDone = !open || check === null || check.kind === 'ready';
  // A clock closes that page, so a timed attempt must finish first.
  const leadsOn = isDone && onward?.solutions;
  const beaten = onward?.beaten ?? 0;
  return (
    <div className={`note mb-4 items-center ${failed ? '' : 'note-held'}`} data-result="passed">
      <p>
        {failed ? (
          <b className="block">
            The submission below {isUnfinished(verdict) ? 'is unfinished' : 'didn’t pass'}, but your pass stands.{' '}
          </b>
        ) : (
          onward?.achieved && <b className="block">{onward.achieved} </b>
        )}
        {sentence}
        {beaten > 0 && ` You beat ${counted(beaten, 'mistake')} on the way.`}
        {open && check?.kind === 'too-short' && ` You still need to finish the argument (${check.message}).`}
        {open && check?.kind === 'too-long' && ` ${check.message}`}
        {open &&
          isDone &&
          !leadsOn &&
          ` Choose Finish to ${beaten > 0 ? 'look back, and to ' : ''}see what comes next.`}
        {onward?.shortfall && ` ${onward.shortfall}`}
        {leadsOn && (
          <Link className={buttonClass({}, 'mt-2 flex w-fit')} href={`/katas/${kata.slug}/passed`}>
            {beaten > 0 ? 'Look back, and see' : 'See'} what comes next
          </Link>
        )}
      </p>
    </div>
  );
}
