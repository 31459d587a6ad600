/** One piece of work on a requirement: its sign, a link to it, and in a few words why it counts or doesn't. */
import { Check, Circle, CircleSlash, Hourglass, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { isSuccess } from '#content/standing/family-marks.ts';
import {
  awaitsWriter,
  type AnalysisEvidence,
  type AttemptEvidence,
  type Evidence,
  type ExplanationEvidence,
} from '#content/standing/standing.ts';
import type { WritingItem } from '#content/standing/work.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Link } from '#ui/controls/link.tsx';
import { incidentName } from '#ui/prose/incident-name.ts';
import { OutcomeStatus, Status, type StatusProps } from '#ui/signs/status.tsx';
import { reasonWords, reviewWords } from '#ui/standing/counting-words.ts';
import { Moment } from '#ui/time/moment.tsx';

export function EvidenceLine({ evidence, titles }: { evidence: Evidence; titles: IncidentTitles }) {
  return (
    <li>
      <span className="flex h-6 items-center">
        <Sign evidence={evidence} />
      </span>
      <p className="min-w-0 leading-6 wrap-anywhere text-ink-2">
        {evidence.kind === 'attempt' && <AttemptWords evidence={evidence} />}
        {evidence.kind === 'analysis' && <AnalysisWords evidence={evidence} titles={titles} />}
        {evidence.kind === 'explanation' && <SentenceWords evidence={evidence} />}
      </p>
    </li>
  );
}

function AttemptWords({ evidence }: { evidence: AttemptEvidence }) {
  const { attempt, submission, argument } = evidence;
  const details = [
    attempt.mode === 'from-memory' && 'from memory',
    submission.part !== null && partOnly(submission.part),
    submission.outcome === 'passed' && languageTraits[submission.language].name,
    reasonWords(evidence) ?? 'within the limit',
  ];
  return (
    <>
      <Link href={`/attempts/${attempt.id}`}>Attempt {attempt.number}</Link>: {details.filter(Boolean).join(', ')}
      {argument && (
        <>
          , with <Link href={`/writings/${argument.id}`}>your argument</Link>
          {awaitsWriter(argument) && ' to check'}
        </>
      )}
    </>
  );
}

function AnalysisWords({ evidence, titles }: { evidence: AnalysisEvidence; titles: IncidentTitles }) {
  const { writing, counting, incident } = evidence;
  const isBarred = counting.kind === 'does-not-count' && counting.why !== 'returned';
  return (
    <>
      <Link href={`/writings/${writing.id}`}>{incidentName(incident, titles)}</Link>:{' '}
      {isBarred ? (
        `${isSuccess(writing) ? 'accepted, but ' : ''}${reasonWords(evidence)}`
      ) : (
        <Reviewed writing={writing} />
      )}
    </>
  );
}

function SentenceWords({ evidence }: { evidence: ExplanationEvidence }) {
  const { kata: slug, writing } = evidence;
  const title = publicKatas.titleOf(slug);
  return (
    <>
      {writing || publicKatas.find(slug) ? <Link href={`/explanations/${slug}`}>{title}</Link> : title}:{' '}
      {writing?.sentence && `“${visibleText(writing.sentence)}” `}
      {writing ? <Reviewed writing={writing} /> : reasonWords(evidence)}
    </>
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

function Sign({ evidence }: { evidence: Evidence }) {
  const { counting } = evidence;
  const item = evidence.kind === 'attempt' ? evidence.submission : evidence.writing;
  const why = counting.kind === 'does-not-count' ? counting.why : null;
  const sign = (word: string, props: Pick<StatusProps, 'tone' | 'glyph'>) => (
    <Status {...props} small wordHidden>
      {word}
    </Status>
  );
  if (why === 'given-up') return sign('Given up', { tone: 'none', glyph: CircleSlash });
  if (why !== null && item && isSuccess(item)) return sign('Solved', { tone: 'none', glyph: Check });
  if (item?.kind === 'submission')
    return <OutcomeStatus outcome={item.unfinished ?? item.outcome} headway={item.headway} small wordHidden />;
  if (counting.kind === 'counts') return sign('Accepted', { tone: 'held', glyph: Check });
  if (counting.kind === 'waits') return sign('Waiting', { tone: 'caution', glyph: Hourglass });
  if (why === 'returned') return sign('Needs another try', { tone: 'caution', glyph: RotateCcw });
  return sign(why === 'not-written' ? 'Missing' : 'Submitted', { tone: 'none', glyph: Circle });
}
