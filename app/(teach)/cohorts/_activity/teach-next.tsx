/** The rules that a class still breaks in the homework that is due next. */
import { visibleText } from '#content/words/visible-text.ts';
import { dayWords } from '#contract/text/wall-time.ts';
import type { Lesson } from '#server/summaries/board/board.ts';
import { resultsAddress } from '#server/summaries/board/results-address.ts';
import { Link } from '#ui/controls/link.tsx';
import { Panel } from '../_panel/panel.tsx';
import { BrokenRules } from './broken-rules.tsx';

/** Rules beyond these are too rare to concern the whole class. The homework's results list them all. */
const commonRules = 8;

export function TeachNext({ cohort, lesson, nowMs }: { cohort: string; lesson: Lesson | null; nowMs: number }) {
  return (
    <Panel title="What to teach next" note="still break it, tries to fix">
      {lesson === null ? (
        <p className="py-3 text-13 text-ink-3">No one has submitted code for homework yet.</p>
      ) : (
        <>
          <p className="pt-2 pb-1 text-13 wrap-anywhere text-ink-2">
            {lesson.isNext ? 'Due next: ' : 'From '}
            <Link href={resultsAddress(cohort, lesson.assignment)} className="font-semibold">
              <bdi>{visibleText(lesson.title)}</bdi>
            </Link>
            {lesson.due && `, ${lesson.isNext ? '' : 'due '}${dayWords(lesson.due, new Date(nowMs).toISOString())}`}
          </p>
          <BrokenRules cohort={cohort} kata={lesson.kata} rules={lesson.rules.slice(0, commonRules)} />
        </>
      )}
      <p className="mt-2 text-12">
        <Link href={`/cohorts/${cohort}/break-it`}>Levels won</Link>
      </p>
    </Panel>
  );
}
