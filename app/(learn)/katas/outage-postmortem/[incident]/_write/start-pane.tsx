'use client';
/** Replaces the answers while this incident has no open attempt: how the last one ended, and the two ways to start. */
import { leastWordsForReview } from '../../../../../../content/katas/outage-postmortem/findings.ts';
import { compareCopy, postStart } from '../../../../../_server/attempt/actions.ts';
import type { AttemptRow } from '../../../../../_server/attempt/history.ts';
import { attemptName, extraText } from '../../../../../_ui/attempt/mode-words.ts';
import { StartForm } from '../../../../../_ui/attempt/start-form.tsx';
import type { AttemptControls } from '../../../../../_ui/attempt/use-attempt.ts';
import { buttonClass } from '../../../../../_ui/button.tsx';
import { Pane } from '../../../../../_ui/desk/desk.tsx';
import { clockTerms, StartSheet, useStart } from '../../../../../_ui/desk/start-sheet.tsx';
import { Link } from '../../../../../_ui/link.tsx';
import { incidentName } from '../../../../../_ui/prose/incident-name.ts';
import { NextStepNote } from '../../../../../_ui/standing/next-step-note.tsx';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';
import { howItEnded } from './how-it-ended.ts';

export function StartPane({ page, controls }: { page: AnalysisDeskProps; controls: AttemptControls }) {
  const { kata, elsewhere, extraMinutes } = page;
  const { starting } = controls;
  const start = useStart(page.account, page.attempts, controls, { compareCopy, postStart });
  const post = { action: start.post, fields: { kata: kata.slug, incident: page.incident.slug } };
  const limitMinutes = kata.limitMinutes + extraMinutes;
  const terms = `A timed attempt gives you ${kata.limitMinutes} minutes to read and write${extraText(extraMinutes)}. ${clockTerms}`;
  return (
    <Pane name="write" label="Start">
      <StartSheet start={start} className="max-w-[41rem] wide:pt-4" notes={<Notes page={page} />} terms={terms}>
        <ul className="modes">
          <li>
            <h3>
              Timed <Limit text={`${limitMinutes} min`} />
            </h3>
            <p>
              Your analysis counts towards the standard if it’s submitted within the time limit and accepted. If time
              runs out, an analysis of {leastWordsForReview} words or more is reviewed as it stands. A shorter one isn’t
              reviewed and shows no key.
            </p>
            <StartForm
              mode="timed"
              post={post}
              look={page.step && page.countsAlready ? 'plain' : 'primary'}
              disabled={starting !== null || !mayStartClock(page)}
              onStart={() => void start.begin('timed')}
            >
              {starting === 'timed' ? 'Starting' : `Start, ${limitMinutes}:00`}
            </StartForm>
          </li>
          <li>
            <h3>
              Practice <Limit text="no limit" />
            </h3>
            <p>Your analysis is still reviewed, but doesn’t count towards the standard.</p>
            <StartForm
              mode="practice"
              post={post}
              disabled={starting !== null || elsewhere !== null}
              onStart={() => void start.begin('practice')}
            >
              {starting === 'practice' ? 'Starting' : 'Practise'}
            </StartForm>
          </li>
        </ul>
      </StartSheet>
    </Pane>
  );
}

const mayStartClock = ({ elsewhere }: AnalysisDeskProps): boolean =>
  elsewhere === null || elsewhere.mode === 'practice';

const Limit = ({ text }: { text: string }) => <span className="text-12 font-normal text-ink-3">{text}</span>;

function Notes({ page }: { page: AnalysisDeskProps }) {
  const { kata, elsewhere, step, countsAlready } = page;
  const [last] = page.attempts;
  return (
    <>
      {last && <LastAttempt last={last} handedIn={page.handedIn} />}
      {step && <NextStepNote step={step} primary={countsAlready} className="mb-4 border-b border-line pb-4" />}
      {elsewhere?.incident && (
        <p className="note mb-4 flex-wrap items-center">
          <span className="grow">
            <b>Your analysis of {incidentName(elsewhere.incident)} is still open.</b>{' '}
            {mayStartClock(page)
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
    </>
  );
}

function LastAttempt({ last, handedIn }: { last: AttemptRow } & Pick<AnalysisDeskProps, 'handedIn'>) {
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
