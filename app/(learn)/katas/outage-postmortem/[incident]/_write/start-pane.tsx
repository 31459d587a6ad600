'use client';
/** In the sheet's place while no attempt of this incident is open: how the last one ended, and the two ways to begin. */
import Link from 'next/link';
import { useActionState } from 'react';
import type { Kata } from '../../../../../../content/kata.ts';
import { compareCopy, postStart } from '../../../../../_server/attempt/actions.ts';
import type { AttemptRow } from '../../../../../_server/attempt/history.ts';
import type { WritingRow } from '../../../../../_server/review/queries.ts';
import { RefusalText } from '../../../../../_ui/attempt/refusal-text.tsx';
import { LeftList } from '../../../../../_ui/draft/left-list.tsx';
import { attemptName, extraText } from '../../../../../_ui/attempt/mode-words.ts';
import { StartForm } from '../../../../../_ui/attempt/start-form.tsx';
import { useLeftBehind } from '../../../../../_ui/draft/use-left-behind.ts';
import { buttonClass } from '../../../../../_ui/button.tsx';
import { incidentName } from '../../../../../_ui/prose/incident-name.ts';
import { NextStepNote } from '../../../../../_ui/standing/next-step-note.tsx';
import type { AttemptInHand } from '../../../[slug]/use-attempt.ts';
import type { AnalysisDeskProps } from './analysis-desk.tsx';
import { howItEnded } from './how-it-ended.ts';

interface StartPaneProps extends Pick<
  AnalysisDeskProps,
  'account' | 'incident' | 'elsewhere' | 'attempts' | 'extraMinutes' | 'handedIn' | 'step' | 'countsAlready'
> {
  className: string;
  kata: Kata;
  attempt: AttemptInHand;
}

export function StartPane({ className, kata, attempt, elsewhere, handedIn, countsAlready, ...props }: StartPaneProps) {
  const { starting, start } = attempt;
  const { account, incident, attempts, extraMinutes, step } = props;
  const limitMinutes = kata.limitMinutes + extraMinutes;
  const [refused, action] = useActionState(postStart, null);
  const refusal = attempt.refusal ?? refused;
  const post = { action, fields: { kata: kata.slug, incident: incident.slug } };
  const [last] = attempts;
  const over = attempts.map(({ id }) => ({ id, takesWork: id === attempt.sitting?.id }));
  const behind = useLeftBehind(account, over, compareCopy);
  const mayTime = elsewhere === null || elsewhere.mode === 'practice';
  return (
    <section className={`pane pane-cell ${className}`} aria-label="Start">
      <div className="pane-head">
        <h2>Start an attempt</h2>
      </div>
      <div className="pane-body">
        <div className="mx-auto max-w-[41rem] wide:pt-4">
          {last && <LastAttempt last={last} handedIn={handedIn} />}
          {step && <NextStepNote step={step} primary={countsAlready} className="mb-4 border-b border-line pb-4" />}
          {elsewhere?.incident && (
            <p className="note mb-4 flex-wrap items-center">
              <span className="grow">
                <b>Your analysis of {incidentName(elsewhere.incident)} is still open.</b>{' '}
                {mayTime
                  ? 'Starting the clock here ends that practice attempt. Its drafts stay in your history.'
                  : 'End it before you start another.'}
              </span>
              <Link className={buttonClass()} href={`/katas/${kata.slug}/${elsewhere.incident}`}>
                Continue attempt
              </Link>
            </p>
          )}
          {countsAlready && (
            <p className="note mb-4">
              You’ve already analysed this incident. You can do it again, but each incident counts only once towards the
              standard.
            </p>
          )}
          <p className="text-13 text-ink-2">
            A timed attempt gives you {kata.limitMinutes} minutes to read and write
            {extraText(extraMinutes)}. The clock runs on the server. Your work is saved as you type and submitted when
            time is up, even if you close the browser.
          </p>
          {refusal && (
            <p className="note note-ochre mt-3" role="alert">
              <RefusalText message={refusal} />
            </p>
          )}
          <LeftList behind={behind} attempts={attempts} />
          <ul className="modes">
            <li>
              <h3>
                Timed <Limit text={`${limitMinutes} min`} />
              </h3>
              <p>Your analysis counts towards the standard if it’s submitted within the time limit and accepted.</p>
              <StartForm
                mode="timed"
                post={post}
                look={step && countsAlready ? 'plain' : 'primary'}
                disabled={starting !== null || !mayTime}
                onStart={() => void start('timed', behind.carry)}
              >
                {starting === 'timed' ? 'Starting' : `Start, ${limitMinutes}:00`}
              </StartForm>
            </li>
            <li>
              <h3>
                Practice <Limit text="no limit" />
              </h3>
              <p>No time limit. Your analysis is still reviewed, but doesn’t count towards the standard.</p>
              <StartForm
                mode="practice"
                post={post}
                disabled={starting !== null || elsewhere !== null}
                onStart={() => void start('practice', behind.carry)}
              >
                {starting === 'practice' ? 'Starting' : 'Practise'}
              </StartForm>
            </li>
          </ul>
        </div>
      </div>
    </section>
  );
}

const Limit = ({ text }: { text: string }) => <span className="text-12 font-normal text-ink-3">{text}</span>;

function LastAttempt({ last, handedIn }: { last: AttemptRow; handedIn: Pick<WritingRow, 'id' | 'state'> | null }) {
  const { sentence, see } = howItEnded(last, handedIn);
  return (
    <p className="note mb-4 flex-wrap items-center" data-last={last.state.kind === 'ended' ? last.state.end : 'open'}>
      <span className="grow basis-64">
        <b>{attemptName(last)}.</b> {sentence}
      </span>
      <Link className={buttonClass()} href={see}>
        View details
      </Link>
    </p>
  );
}
