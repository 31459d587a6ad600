/** The latest submitted work, newest first. */
import { CircleCheck, Hourglass, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { findKata } from '#content/catalogue.ts';
import type { WorkItem, SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { Link } from '#ui/controls/link.tsx';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';
import { OutcomeStatus, outcomes, Status } from '#ui/signs/status.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { whyNotCounted, recentEntries, type RecentAttempt } from './recent-entries.ts';

export function Recent({ work }: { work: readonly WorkItem[] }) {
  return (
    <section aria-labelledby="recent">
      <div className="side-head">
        <h2 id="recent">Recent</h2>
        {work.length > 0 && (
          <Link className="text-12" href="/attempts">
            History
          </Link>
        )}
      </div>
      {work.length === 0 ? (
        <div className="flex items-center gap-4 py-4 text-13 text-ink-2">
          <EmptyRing size={56} />
          <p>No submissions yet. Your submissions and their verdicts will appear here.</p>
        </div>
      ) : (
        <ul className="lines">
          {recentEntries(work).map((entry) =>
            entry.kind === 'attempt' ? (
              <AttemptLine key={entry.latest.id} {...entry} />
            ) : (
              <WritingLine key={entry.id} item={entry} />
            ),
          )}
        </ul>
      )}
    </section>
  );
}

const titleOf = (slug: string): string => findKata(slug)?.title ?? slug;

function AttemptLine({ latest: item, submissions, passedEarlier }: RecentAttempt) {
  const { headline, attempt } = item;
  const outcome = item.unfinished ?? item.outcome;
  return (
    <Line
      at={item.at}
      status={<OutcomeStatus outcome={outcome} headway={item.headway} wordHidden small />}
      href={`/submissions/${item.id}`}
      title={titleOf(item.kata)}
    >
      {outcome === 'failed' && headline ? (
        <span className="block text-12 text-ink-2">
          {item.headway && <span aria-hidden="true">{item.headway}. </span>}
          <WithCode>{visibleText(headline)}</WithCode>
        </span>
      ) : (
        <span className="block truncate text-12 text-ink-3">
          <span aria-hidden="true">{outcomes[outcome].word}</span>
          {detailOf(item)}
        </span>
      )}
      <Link className="quiet block py-1 text-12 text-ink-3 hover:underline" href={`/attempts/${attempt.id}`}>
        Attempt {attempt.number}, {counted(submissions, 'submission')}
        {passedEarlier && ', passed earlier'}
      </Link>
    </Line>
  );
}

function detailOf(item: SubmissionItem): string {
  const { outcome, headline, schedules } = item;
  if (outcome === 'passed') return `, ${whyNotCounted(item) ?? `${schedules.toLocaleString('en-GB')} schedules`}`;
  if (item.unfinished) return '';
  return headline && (outcome === 'crashed' || outcome === 'rejected') ? `: ${visibleText(headline)}` : '';
}

const reviewStatus = {
  incomplete: { tone: 'none', glyph: Hourglass, word: 'Not finished in time' },
  waiting: { tone: 'caution', glyph: Hourglass, word: 'Waiting' },
  accepted: { tone: 'held', glyph: CircleCheck, word: 'Accepted' },
  returned: { tone: 'caution', glyph: RotateCcw, word: 'Returned' },
} as const;

function WritingLine({ item }: { item: WritingItem }) {
  const { kind, id, kata, at, review } = item;
  const { tone, glyph, word } =
    reviewStatus[review.kind === 'accepted' && review.alsoReturned ? 'returned' : review.kind];
  return (
    <Line
      at={at}
      status={
        <Status tone={tone} glyph={glyph} wordHidden small>
          {word}
        </Status>
      }
      href={kind === 'explanation' ? `/explanations/${kata}` : `/writings/${id}`}
      title={`${titleOf(kata)}, ${kind}`}
    >
      <span className="block text-12 text-ink-3">
        <span aria-hidden="true">{word}</span> {whoActs(review)}
      </span>
    </Line>
  );
}

function whoActs(review: WritingItem['review']): string {
  if (review.kind === 'waiting') return review.for === 'instructor' ? 'for review' : 'for self-assessment';
  return review.kind === 'accepted' && review.by.kind === 'writer' && !review.alsoReturned ? 'by you' : '';
}

interface LineProps {
  at: Date;
  status: ReactNode;
  href: string;
  title: string;
  children: ReactNode;
}

function Line({ at, status, href, title, children }: LineProps) {
  return (
    <li>
      <span className="mt-0.5">{status}</span>
      <span className="min-w-0 flex-1">
        <Link className="quiet hover:underline" href={href}>
          {title}
        </Link>
        {children}
      </span>
      <span className="num text-ink-3">
        <Moment ms={at.getTime()} />
      </span>
    </li>
  );
}
