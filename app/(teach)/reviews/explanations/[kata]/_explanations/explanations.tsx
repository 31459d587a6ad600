'use client';
/** The explanations beside their key, or the end of the list. Both say what became of the previous page. */
import type { MouseEvent } from 'react';
import { NothingWaits } from '#app/(teach)/reviews/_queue/nothing-waits.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Desk, Pane, useFront } from '#ui/desk/desk.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { RubricMarks } from '#ui/prose/review/rubric-marks.tsx';
import { AcceptedNote } from './accepted-note.tsx';
import { Sentences } from './sentences.tsx';
import { useAcceptance, type Acceptance, type ShownPage } from './use-acceptance.ts';
import '#app/(teach)/reviews/reviews.css';

interface ExplanationsProps {
  /** The kata's. */
  title: string;
  /** The name of the cohort that the page is limited to. */
  cohort: string | null;
  section: string | null;
  total: number;
  page: ShownPage | null;
  /** The addresses of the queue: for these explanations, and for every kind of text. */
  oneByOne: string;
  rest: string;
}

export function Explanations({ page, ...about }: ExplanationsProps) {
  const acceptance = useAcceptance(page);
  if (page !== null) return <ExplanationsDesk key={page.next} {...about} page={page} acceptance={acceptance} />;
  const { title, total, oneByOne, rest } = about;
  return (
    <main id="main" tabIndex={-1} className="page w-full overflow-auto outline-none">
      <NothingWaits title={total === 0 ? 'No sentence is waiting' : 'That was the last page'}>
        <p className="mt-1 mb-4 text-ink-2">
          {total === 0
            ? `New sentences on “${title}” appear here when they’re submitted.`
            : `${counted(total, 'sentence')} on “${title}” still ${total === 1 ? 'needs' : 'need'} a review.`}
        </p>
        <AcceptedNote accepted={acceptance.accepted} />
        <Link href={total === 0 ? rest : oneByOne} className={buttonClass({ look: 'primary' })}>
          {total === 0 ? 'Go to the queue' : 'Review one by one'}
        </Link>
      </NothingWaits>
    </main>
  );
}

type DeskProps = ExplanationsProps & { page: ShownPage; acceptance: Acceptance };

function ExplanationsDesk({ title, cohort, section, total, page, oneByOne, acceptance }: DeskProps) {
  const front = useFront<'sentences' | 'key'>('sentences');
  useKeys({ 'Ctrl+Enter': acceptance.accept });
  return (
    <Desk
      head={null}
      tabs={[
        { name: 'sentences', label: 'Sentences' },
        { name: 'key', label: 'Key and rubric' },
      ]}
      front={front}
      className="desk desk-two"
      foot={
        <footer className="actionbar flex-wrap wide:hidden">
          <Accept acceptance={acceptance} page={page} />
        </footer>
      }
    >
      <Pane name="sentences" label="Sentences" className="desk-write">
        <div className="pane-head flex-wrap gap-y-1 bg-panel py-1.5">
          <h1 className="text-13 tracking-normal">{title}</h1>
          <span className="min-w-0 flex-1 basis-40 text-12 wrap-anywhere text-ink-3">
            {grouped(page.rows.length)} of {counted(total, 'waiting sentence')}
            {cohort !== null && (
              <>
                {' '}
                in <bdi>{visibleText(cohort)}</bdi>
              </>
            )}
            {section !== null && (
              <>
                , section <bdi>{visibleText(section)}</bdi>
              </>
            )}
          </span>
          <Link href={oneByOne} className={buttonClass({}, 'btn-slim max-wide:hidden')}>
            Review one by one
          </Link>
        </div>
        <div className="pane-body">
          <div className="sheet max-w-[50rem] pt-4">
            <AcceptedNote accepted={acceptance.accepted} />
            <Sentences rows={page.rows} acceptance={acceptance} />
          </div>
        </div>
        <p className="pane-foot bg-panel max-wide:hidden">
          <span>
            <kbd translate="no">J</kbd> <kbd translate="no">K</kbd> next, previous
          </span>
          <span>
            <kbd translate="no">Space</kbd> leave out
          </span>
          <span>
            <kbd translate="no">O</kbd> open for a full review
          </span>
        </p>
      </Pane>
      <Pane name="key" label="Key and rubric">
        <div className="pane-head">
          <h2>Key and rubric</h2>
        </div>
        <div className="pane-body" tabIndex={0} role="region" aria-label="Key">
          <RubricMarks rubric={page.rubric} marks={{}} />
        </div>
        <div className="decide max-wide:hidden">
          <Accept acceptance={acceptance} page={page} />
        </div>
      </Pane>
    </Desk>
  );
}

function Accept({ acceptance: { ticked, sending, refusal, accept }, page }: Pick<DeskProps, 'acceptance' | 'page'>) {
  const leftOut = page.rows.length - ticked.length;
  // The second click of a double click would accept the next page unread.
  const onClick = ({ detail }: MouseEvent) => detail <= 1 && accept();
  return (
    <>
      <RefusalNote message={refusal} className="basis-full" />
      <span className="grow text-12 text-ink-2" role="status">
        {leftOut === 0 ? 'Untick any to leave it out' : `${leftOut} left out`}
      </span>
      <Button look="primary" disabled={sending} onClick={onClick}>
        {sending ? 'Saving' : ticked.length === 0 ? 'Next page' : `Accept ${ticked.length} ticked`}{' '}
        <kbd className="max-wide:hidden" translate="no">
          Ctrl ↵
        </kbd>
      </Button>
    </>
  );
}
