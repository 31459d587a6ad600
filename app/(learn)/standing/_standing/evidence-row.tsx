/** One piece of evidence: whether it counts, its kind, date and mode, the time used, and its verdict or review. */
import { Check, Circle, CircleSlash, Hourglass, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import {
  awaitsWriter,
  type AnalysisEvidence,
  type AttemptEvidence,
  type Counting,
  type Evidence,
  type ExplanationEvidence,
} from '#content/standing/standing.ts';
import type { WritingItem } from '#content/standing/work.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { Link } from '#ui/controls/link.tsx';
import { incidentName } from '#ui/prose/incident-name.ts';
import { OutcomeStatus, Status } from '#ui/signs/status.tsx';
import { reasonWords, reviewWords } from '#ui/standing/counting-words.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { Moment } from '#ui/time/moment.tsx';

export function EvidenceRow({ evidence, titles }: { evidence: Evidence; titles: IncidentTitles }) {
  switch (evidence.kind) {
    case 'attempt':
      return <AttemptRow evidence={evidence} />;
    case 'analysis':
      return <AnalysisRow evidence={evidence} titles={titles} />;
    case 'explanation':
      return <ExplanationRow evidence={evidence} />;
  }
}

function AttemptRow({ evidence }: { evidence: AttemptEvidence }) {
  const { attempt, submission, counting, argument } = evidence;
  const givenUp = counting.kind === 'does-not-count' && counting.why === 'given-up';
  const failed = !givenUp && submission.outcome === 'failed' && !submission.unfinished && submission.headline;
  const details = [
    attempt.mode === 'from-memory' && 'from memory',
    submission.part !== null && partOnly(submission.part),
    submission.outcome === 'passed' && languageTraits[submission.language].name,
    !failed && reasonWords(evidence),
  ].filter(Boolean);
  return (
    <tr>
      <td>
        {givenUp ? (
          <Status tone="none" glyph={CircleSlash} small wordHidden>
            Given up
          </Status>
        ) : submission.outcome === 'passed' && counting.kind !== 'counts' ? (
          <Status tone="none" glyph={Check} small wordHidden>
            Solved
          </Status>
        ) : (
          <OutcomeStatus
            outcome={submission.unfinished ?? submission.outcome}
            headway={submission.headway}
            small
            wordHidden
          />
        )}
      </td>
      <td>
        <Link href={`/attempts/${attempt.id}`}>Attempt {attempt.number}</Link>
      </td>
      <td className="detail">
        <Moment ms={submission.at.getTime()} />
        {details.length > 0 && `, ${details.join(', ')}`}
        {argument && (
          <>
            , <Link href={`/writings/${argument.id}`}>{argument.words}-word argument</Link>
            {awaitsWriter(argument) && ' to check'}
          </>
        )}
        {failed && (
          <>
            . <WithCode>{visibleText(failed)}</WithCode>
          </>
        )}
      </td>
      <td className="num used">{attempt.mode === 'practice' ? '' : <TimeUsed ms={submission.usedMs} />}</td>
      <td className="more text-12">
        <Link href={`/submissions/${submission.id}`}>Verdict</Link>
      </td>
    </tr>
  );
}

/** The unit tells it from the time of day in the same row. */
const TimeUsed = ({ ms }: { ms: number }): ReactNode => (
  <>
    {clockText(ms)}
    <span className="unit">min</span>
  </>
);

function AnalysisRow({ evidence, titles }: { evidence: AnalysisEvidence; titles: IncidentTitles }) {
  const { writing, counting, usedMs, incident } = evidence;
  const judged = counting.kind === 'does-not-count' && counting.why !== 'returned';
  return (
    <tr>
      <td>
        <CountingStatus counting={counting} />
      </td>
      <td>
        <Link href={`/writings/${writing.id}`} className="wrap-anywhere">
          {incidentName(incident, titles)}
        </Link>
      </td>
      <td className="detail">
        {judged ? (
          <>
            <Moment ms={writing.at.getTime()} />, {writing.review.kind === 'accepted' && 'accepted, '}
            {reasonWords(evidence)}
          </>
        ) : (
          <Reviewed writing={writing} />
        )}
      </td>
      <td className="num used">
        <TimeUsed ms={usedMs} />
      </td>
      <td className="more text-12 text-ink-3">{writing.words} words</td>
    </tr>
  );
}

function ExplanationRow({ evidence }: { evidence: ExplanationEvidence }) {
  const { kata: slug, writing, counting } = evidence;
  const kata = publicKatas.find(slug);
  return (
    <tr>
      <td>
        <CountingStatus counting={counting} />
      </td>
      <td>
        {writing || kata?.status === 'open' ? (
          <Link href={`/explanations/${slug}`}>{kata?.title ?? slug}</Link>
        ) : (
          <span className="text-ink-2">{kata?.title ?? slug}</span>
        )}
      </td>
      <td colSpan={2} className="detail">
        {writing?.sentence ? (
          `“${visibleText(writing.sentence)}”`
        ) : (
          <span className="text-ink-3">{reasonWords(evidence)}</span>
        )}
      </td>
      <td className="more text-12 text-ink-3">{writing && <Reviewed writing={writing} />}</td>
    </tr>
  );
}

function Reviewed({ writing }: { writing: WritingItem }): ReactNode {
  const { before, at, after } = reviewWords(writing.review, writing.at);
  return (
    <>
      {before}
      {at && (
        <>
          {' '}
          <Moment ms={at.getTime()} />
        </>
      )}
      {after}
    </>
  );
}

function CountingStatus({ counting }: { counting: Counting }) {
  switch (counting.kind) {
    case 'counts':
      return (
        <Status tone="held" glyph={Check} small wordHidden>
          Accepted
        </Status>
      );
    case 'waits':
      return (
        <Status tone="caution" glyph={Hourglass} small wordHidden>
          Waiting
        </Status>
      );
    case 'does-not-count': {
      const returned = counting.why === 'returned';
      return (
        <Status tone={returned ? 'caution' : 'none'} glyph={returned ? RotateCcw : Circle} small wordHidden>
          {returned ? 'Needs another try' : counting.why === 'not-written' ? 'Missing' : 'Submitted'}
        </Status>
      );
    }
  }
}
