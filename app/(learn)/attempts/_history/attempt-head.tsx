/** The attempt's summary and outcome, above its timeline. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import type { Timeline } from '#domain/work/history/timeline.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { AttemptOutcomeStatus, outcomeOf } from '#ui/history/attempt-outcome.tsx';
import { Fact } from '#ui/history/fact.tsx';
import { modeName } from '#ui/history/mode-name.ts';
import { spanText } from '#ui/history/time-words.ts';
import { incidentTitle } from '#ui/prose/incident-name.ts';
import { Moment } from '#ui/time/moment.tsx';

interface AttemptHeadProps {
  timeline: Timeline;
  titles: IncidentTitles;
  now: number;
  /** The attempt is the reader's, who may continue it. */
  own: boolean;
}

export function AttemptHead({ timeline, titles, now, own }: AttemptHeadProps) {
  const {
    kata: slug,
    definition: kata,
    incident,
    number,
    mode,
    startedAt,
    deadlineAt,
    state,
    hintsOpened,
    submissions,
    passed,
    last,
  } = timeline;
  const pass = passed && { inTime: passed.inTime, whole: passed.covers === null };
  const until = state.kind === 'ended' ? state.endedAt.getTime() : now;
  const limit = deadlineAt && deadlineAt.getTime() - startedAt.getTime();
  return (
    <>
      <div className="mt-3 flex flex-wrap items-baseline justify-between gap-x-8 gap-y-2">
        <h1 className="min-w-0 wrap-anywhere">
          <bdi>{kata?.title ?? slug}</bdi>, attempt {number}
        </h1>
        <AttemptOutcomeStatus
          outcome={outcomeOf({ mode, state, passed: pass, submissions, last, prose: kata?.languages.length === 0 })}
          steps={timeline.steps}
        />
      </div>
      {incident && <p className="wrap-anywhere text-ink-2">{incidentTitle(incident, titles)}</p>}
      {passed?.covers && <p className="text-ink-2">{passed.covers}.</p>}
      <dl className="facts mt-4">
        <Fact name="Mode">{modeName(mode, timeline.examKind)}</Fact>
        <Fact name="Started">
          <Moment ms={startedAt.getTime()} />
        </Fact>
        <Fact name={passed ? 'Time to pass' : 'Time used'}>
          {spanText(passed?.usedMs ?? until - startedAt.getTime())}
          {limit !== null && <span className="unit"> of {spanText(limit)}</span>}
        </Fact>
        <Fact name="Submissions">{submissions}</Fact>
        <Fact name="Hints used">{hintsOpened}</Fact>
      </dl>
      {own && state.kind === 'open' && kata && mayUseKata(kata).kind === 'allowed' && (
        <p className="mt-4">
          <Link
            className={buttonClass({ look: 'primary' })}
            href={incident ? `/katas/${slug}/${incident}` : `/katas/${slug}`}
          >
            Continue attempt
          </Link>
        </p>
      )}
    </>
  );
}
