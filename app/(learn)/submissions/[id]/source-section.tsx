'use client';
/** The source with its conversations, after those on events. */
import { Fragment } from 'react';
import type { Language } from '#contract/language/languages.ts';
import { hiddenWords } from '#contract/teaching/conversation.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { CommentedSource, type Picked } from '../_conversation/commented-source.tsx';
import { EventThreads } from '../_conversation/event-threads.tsx';
import type { Talk } from '../_conversation/use-discussion.ts';

interface SourceSectionProps {
  /** The submission's id. */
  id: string;
  lines: readonly string[];
  /** Characters of the source that are not shown. */
  leftOut: number;
  language: Language;
  verdict: Verdict | null;
  talk: Talk | null;
  picked: Picked | null;
  onPick(picked: Picked): void;
}

export function SourceSection({ id, leftOut, verdict, ...source }: SourceSectionProps) {
  const { talk } = source;
  return (
    <section aria-label="Source" className="min-w-0">
      <div className="mb-2 flex flex-wrap items-baseline justify-between gap-x-4">
        <h2>Source</h2>
        {talk && <Guide {...source} talk={talk} />}
      </div>
      {leftOut > 0 && (
        <p className="note note-ochre mb-3">
          <span>
            The last {leftOut.toLocaleString('en-GB')} characters are not shown.{' '}
            <a href={`/submissions/${id}/source`} download>
              Download full source
            </a>
          </span>
        </p>
      )}
      <div className="source-box">
        {talk && verdict && <EventThreads talk={talk} verdict={verdict} />}
        <CommentedSource {...source} />
      </div>
    </section>
  );
}

/** Leads to the lines that have comments, which may be scrolled out of view, or says how to write the first. */
function Guide({ talk, lines, onPick }: Pick<SourceSectionProps, 'lines' | 'onPick'> & { talk: Talk }) {
  const commented = talk.conversations.flatMap(({ place }) => (place.kind === 'line' ? place.line : []));
  const sorted = [...new Set(commented)].toSorted((one, other) => one - other);
  return (
    <p className="text-13 text-ink-3 print:hidden">
      {talk.hidden && (talk.examWords ?? hiddenWords)}
      {sorted.length > 0
        ? 'Comments on '
        : talk.cohorts.length > 0 &&
          `Choose a line’s number to ${talk.side === 'learner' ? 'ask about' : 'comment on'} it.`}
      {sorted.map((line, index) => (
        <Fragment key={line}>
          {index > 0 && ', '}
          <button
            type="button"
            className="line-link"
            onClick={() => onPick({ line: Math.min(line, lines.length), open: true })}
          >
            line {line}
          </button>
        </Fragment>
      ))}
    </p>
  );
}
