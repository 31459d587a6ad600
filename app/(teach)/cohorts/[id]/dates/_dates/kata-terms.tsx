'use client';
/** One kata's row: whether it is set, its points and partial credit, its kind and its dates, with notes on them. */
import { X } from 'lucide-react';
import { useId, type MouseEvent, type ReactNode } from 'react';
import type { Fault } from '#content/course/plan-faults.ts';
import { dateRoles } from '#content/course/plan.ts';
import { Button } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { DateField } from './date-field.tsx';
import { withClose } from './exam-edits.ts';
import { ExamTerms } from './exam-terms.tsx';
import type { Fields } from './fields.ts';
import type { Surroundings } from './kata-notes.ts';
import { KindField } from './kind-field.tsx';
import type { ListedKata } from './listed-kata.ts';
import { RowNotes } from './row-notes.tsx';
import { Tick } from './tick.tsx';

interface KataTermsProps extends Surroundings {
  kata: ListedKata;
  faults: readonly Fault[];
  /** The field that the server refused. */
  refused: string | undefined;
  /** Stands beside an exam's terms. */
  examLinks: ReactNode;
  /** Stands below the title. */
  children: ReactNode;
}

export function KataTerms({ kata, faults, refused, examLinks, children, ...surroundings }: KataTermsProps) {
  const describedBy = useId();
  const { slug, title } = kata;
  const { values, change } = surroundings.edits;
  const set = `set:${slug}`;
  const points = `points:${slug}`;
  const partial = `partial:${slug}`;
  const locked = `locked:${slug}`;
  const offered = values[set] === 'on' ? kata.partial : null;
  const isExam = values[`exam:${slug}`] === 'on';
  const isInvalid = (field: string) => refused === field || faults.some((fault) => fault.field === field);
  const changeTerm = (given: Fields) => change(isExam ? withClose(given, values, slug) : given);
  /** An instructor who gives a kata a date means to set it. */
  const changeDate = (given: Fields) =>
    changeTerm(dateRoles.some((role) => given[`${role}-day:${slug}`]) ? { ...given, [set]: 'on' } : given);
  const clear = ({ currentTarget }: MouseEvent<HTMLButtonElement>) => {
    change({ [`opens-day:${slug}`]: '', [`due-day:${slug}`]: '', [locked]: 'off' });
    // The button disappears with the dates, so move the focus.
    currentTarget.closest('li')?.querySelector<HTMLElement>('[type=date]')?.focus();
  };
  return (
    <li className="course-row" data-kata={slug} data-set={values[set]}>
      <div className={`course-kata ${kata.indented ? 'wide:pl-6' : ''}`}>
        <Tick name={set} values={values} describedBy={describedBy} onChange={change}>
          {title}
        </Tick>
        {children}
      </div>
      <label className="course-points">
        <span className="text-12 text-ink-3 max-wide:w-7 wide:sr-only">
          <span className="sr-only">{title}: </span>Points
        </span>
        <input
          name={points}
          className="input"
          inputMode="numeric"
          autoComplete="off"
          maxLength={8}
          value={values[points]}
          onChange={({ target }) => change({ [points]: target.value })}
          aria-invalid={isInvalid(points) || undefined}
          aria-describedby={describedBy}
        />
      </label>
      {offered ? (
        <Tick name={partial} values={values} describedBy={describedBy} className="course-partial" onChange={change}>
          <span className="wide:sr-only">
            <span className="sr-only">{title}: </span>Partial credit
          </span>
        </Tick>
      ) : (
        <span className="max-wide:hidden">
          <input type="hidden" name={partial} value={values[partial]} />
        </span>
      )}
      <KindField {...surroundings} kata={kata} invalid={isInvalid(`exam:${slug}`)} describedBy={describedBy} />
      {dateRoles.map((role) => (
        <DateField
          key={role}
          kata={kata}
          role={role}
          values={values}
          describedBy={describedBy}
          invalid={isInvalid(`${role}-day:${slug}`)}
          onChange={changeDate}
        />
      ))}
      <Button
        look="ghost"
        size="square"
        aria-label={`Clear dates for ${title}`}
        title="Clear dates"
        className="course-clear"
        disabled={isExam || dateRoles.every((role) => values[`${role}-day:${slug}`] === '')}
        onClick={clear}
      >
        <X {...smallIcon} />
      </Button>
      {isExam && (
        <ExamTerms kata={kata} values={values} describedBy={describedBy} isInvalid={isInvalid} onChange={changeTerm}>
          {examLinks}
        </ExamTerms>
      )}
      <RowNotes {...surroundings} id={describedBy} kata={kata} faults={faults} />
    </li>
  );
}
