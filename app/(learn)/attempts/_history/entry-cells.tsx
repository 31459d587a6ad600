/** The cells of a history row: outcome, name, mode and figures. */
import { Check, Hourglass, RotateCcw, Scissors, X } from 'lucide-react';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import { writingNoun } from '#contract/text/writing-noun.ts';
import { stepsPassedText } from '#contract/verdict/steps.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import type { AttemptRow, HistoryEntry, WritingEntry } from '#domain/work/history/attempts.ts';
import { Link } from '#ui/controls/link.tsx';
import { AttemptOutcomeStatus, outcomeOf } from '#ui/history/attempt-outcome.tsx';
import { modeName } from '#ui/history/mode-name.ts';
import { spanText } from '#ui/history/time-words.ts';
import { incidentTitle } from '#ui/prose/incident-name.ts';
import { Status, type StatusProps } from '#ui/signs/status.tsx';

export const heads = [
  { name: 'Outcome', figures: false },
  { name: 'Work', figures: false },
  { name: 'Mode', figures: false },
  { name: 'Hints', figures: true },
  { name: 'Submissions', figures: true },
  { name: 'Time used', figures: true },
];

interface Context {
  katas: KnownKatas;
  titles: IncidentTitles;
  now: number;
}

export function EntryCells({ entry, ...context }: Context & { entry: HistoryEntry }) {
  return entry.kind === 'attempt' ? (
    <AttemptCells attempt={entry.attempt} analysis={entry.analysis} {...context} />
  ) : (
    <WritingCells entry={entry} katas={context.katas} />
  );
}

interface AttemptCellsProps extends Context {
  attempt: AttemptRow;
  analysis: WritingEntry | null;
}

function AttemptCells({ attempt, analysis, katas, titles, now }: AttemptCellsProps) {
  const { id, kata, incident, mode, number, language, hintsOpened, submissions, state, passed, outcome } = attempt;
  const prose = katas.find(kata)?.languages.length === 0;
  const pass = passed && { inTime: passed.inTime, whole: passed.part === null };
  const how = [
    modeName(mode, attempt.examKind),
    language && languageTraits[language].name,
    state.kind === 'open' && passed && 'passed',
    attempt.stagesHeld && `${attempt.stagesHeld} stages`,
    state.kind === 'open' && attempt.steps && stepsPassedText(attempt.steps),
    passed?.part && partOnly(passed.part),
  ];
  return (
    <>
      <td>
        {analysis ? (
          <WritingStatus entry={analysis} />
        ) : (
          <AttemptOutcomeStatus
            outcome={outcomeOf({ mode, state, passed: pass, submissions, last: outcome, prose })}
            steps={attempt.steps}
            small
          />
        )}
      </td>
      <th scope="row" className="what wrap-anywhere">
        <Link href={`/attempts/${id}`}>
          {katas.titleOf(kata)}, attempt {number}
        </Link>
        {incident && <span className="block text-12 wrap-anywhere text-ink-3">{incidentTitle(incident, titles)}</span>}
      </th>
      <td className="text-ink-2">
        {how.filter(Boolean).join(', ')}
        {analysis && (
          <>
            , <Link href={`/writings/${analysis.writing.id}`}>{analysis.writing.words}-word analysis</Link>
          </>
        )}
      </td>
      <td className="num" data-label="Hints">
        {hintsOpened}
      </td>
      <td className="num" data-label="Submissions">
        {prose ? '–' : submissions}
      </td>
      <td className="num">
        <TimeUsed attempt={attempt} now={now} />
      </td>
    </>
  );
}

/** Time to the first pass, or else to the end, or else until now. The limit includes granted minutes. */
function TimeUsed({ attempt, now }: { attempt: AttemptRow; now: number }) {
  const { passed, state, startedAt, deadlineAt, examKind } = attempt;
  const until = state.kind === 'ended' ? state.endedAt.getTime() : now;
  const used = passed?.usedMs ?? until - startedAt.getTime();
  const limit = deadlineAt && deadlineAt.getTime() - startedAt.getTime();
  return (
    <>
      {spanText(used)}
      {limit !== null && <span className="unit"> of {spanText(limit)}</span>}
      {limit !== null && used > limit && !examKind && <span className="tag tag-ochre ml-2">overtime</span>}
    </>
  );
}

type Writing = WritingEntry['writing'];

const writingStates: Record<Writing['state']['kind'], Pick<StatusProps, 'tone' | 'glyph'> & { word: string }> = {
  accepted: { tone: 'held', glyph: Check, word: 'Accepted' },
  returned: { tone: 'caution', glyph: RotateCcw, word: 'Needs another try' },
  waiting: { tone: 'caution', glyph: Hourglass, word: 'Awaiting review' },
  missed: { tone: 'none', glyph: X, word: 'Not accepted' },
  incomplete: { tone: 'none', glyph: Scissors, word: 'Unfinished' },
};

function WritingStatus({ entry: { writing, toAssess } }: { entry: WritingEntry }) {
  const { tone, glyph, word } = writingStates[writing.state.kind];
  return (
    <Status tone={tone} glyph={glyph} small>
      {toAssess ? 'Ready to check' : word}
    </Status>
  );
}

function WritingCells({ entry, katas }: { entry: WritingEntry; katas: KnownKatas }) {
  const { id, kind, kata, words } = entry.writing;
  return (
    <>
      <td>
        <WritingStatus entry={entry} />
      </td>
      <th scope="row" className="what">
        <Link href={`/writings/${id}`}>
          {katas.titleOf(kata)}, {writingNoun(kind)}
        </Link>
      </th>
      <td className="text-ink-2">{counted(words, 'word')}</td>
      <td />
      <td />
      <td />
    </>
  );
}
