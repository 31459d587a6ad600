/** One assignment in the course's list. */
import { useId, type ReactNode } from 'react';
import { dateNames, fieldOf } from '#content/course/terms.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import { wallWords } from '#contract/text/wall-time.ts';
import type { Entry } from '#server/cohorts/assignment/select-course.ts';
import type { ListedKata } from './listed-kata.ts';

interface AssignmentRowProps {
  entry: Entry;
  kata: ListedKata;
  /** In the cohort's zone. */
  today: string;
  /** Its links and buttons. */
  children: ReactNode;
}

export function AssignmentRow({ entry: { id, terms, earlier }, kata, today, children }: AssignmentRowProps) {
  const heading = useId();
  const facts = [
    terms.title !== kata.title && kata.title,
    counted(terms.points, 'point'),
    terms.examMinutes !== null && counted(terms.examMinutes, 'minute'),
    terms.timed && 'against the clock',
    terms.latePercent !== null && `late work ${terms.latePercent}%`,
    terms.languages.map((one) => languageTraits[one].name).join(', '),
    earlier?.locked && 'locked until it opens',
  ];
  const dates = dateNames.filter((name) => terms[name] !== null);
  return (
    <li
      data-assignment={id}
      className="grid items-center gap-x-6 gap-y-2 border-b border-line py-3 text-13 wide:grid-cols-[minmax(0,1fr)_13rem_24rem]"
    >
      <div className="min-w-0 wrap-anywhere">
        <div className="flex flex-wrap items-baseline gap-x-2">
          <h3 id={heading} className="text-14">
            <bdi>{visibleText(terms.title)}</bdi>
          </h3>
          {terms.supervised && <span className="tag tag-ai">Supervised</span>}
          {kata.withdrawn && <span className="tag tag-ochre">Kata withdrawn</span>}
        </div>
        <p className="text-ink-2">{facts.filter(Boolean).join(' · ')}</p>
      </div>
      <div>
        {dates.length === 0 && <p className="text-ink-3">No dates</p>}
        {dates.map((name) => (
          <p key={name}>
            <span className="inline-block w-12 text-ink-3">{fieldOf(name).label}</span> {wallWords(terms[name]!, today)}
          </p>
        ))}
      </div>
      <div
        role="group"
        aria-labelledby={heading}
        className="flex flex-wrap items-center gap-x-3 gap-y-2 wide:justify-end"
      >
        {children}
      </div>
    </li>
  );
}
