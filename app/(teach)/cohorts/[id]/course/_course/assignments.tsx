'use client';
/** A course's assignments in the order of their dates, with the removed ones folded away. */
import { useState, type ReactNode } from 'react';
import { byDate } from '#content/course/date-order.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { counted } from '#contract/text/counted.ts';
import { setAssignmentInCourse } from '#server/cohorts/assignment/actions.ts';
import type { Entry, ManagedCourse } from '#server/cohorts/assignment/select-course.ts';
import { Button } from '#ui/controls/button.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Told } from '#ui/controls/told.tsx';
import { AssignmentDialog } from './assignment-dialog.tsx';
import { AssignmentRow } from './assignment-row.tsx';
import type { ListedKata } from './listed-kata.ts';
import { TwelveWeeksDialog } from './twelve-weeks-dialog.tsx';
import { useSaving } from './use-saving.ts';

interface AssignmentsProps {
  course: ManagedCourse;
  katas: readonly ListedKata[];
  /** By assignment. */
  links: Readonly<Record<string, ReactNode>>;
  editable: boolean;
  /** Whether the reader may replace it with the twelve-week course. */
  isUntouched: boolean;
  /** The id of the assignment whose form is open at first. */
  edit: string;
  /** The slug of the kata for which a new assignment's form is open at first. */
  toSet: string;
}

export function Assignments({ course, katas, links, editable, isUntouched, edit, toSet }: AssignmentsProps) {
  const entries = course.entries.toSorted((one, other) => byDate(one.terms, other.terms));
  const set = entries.filter(({ isSet }) => isSet);
  const removed = entries.filter(({ isSet }) => !isSet);
  const [open, setOpen] = useState<{ id?: string; kata?: string } | null>(() => {
    if (editable && set.some(({ id }) => id === edit)) return { id: edit };
    return editable && katas.some(({ slug, withdrawn }) => !withdrawn && slug === toSet) ? { kata: toSet } : null;
  });
  const [isPlanning, setPlanning] = useState(false);
  const [told, setTold] = useState<{ message: string } | null>(null);
  const restoring = useSaving(setTold);
  const show = (id?: string) => {
    setTold(null);
    setOpen({ id });
  };
  const close = (outcome?: { message: string }) => {
    setOpen(null);
    setPlanning(false);
    setTold(outcome ?? null);
    // Otherwise a reload would open the form again.
    if (location.search) history.replaceState(null, '', location.pathname);
  };
  const restore = (assignment: string) =>
    restoring.save(setAssignmentInCourse, { cohort: course.cohort.id, assignment, isSet: true });

  const total = set.reduce((sum, { terms }) => sum + terms.points, 0);
  const rowOf = (entry: Entry) => ({
    entry,
    kata: katas.find(({ slug }) => slug === entry.kata)!,
    today: wallAt(course.nowMs, course.zone),
  });
  return (
    <section className="mt-6 max-w-[68rem]">
      <div className="side-head items-end gap-4">
        <h2>
          {counted(set.length, 'assignment')}, {counted(total, 'point')}
        </h2>
        {editable && (
          <Button look="primary" aria-haspopup="dialog" onClick={() => show()}>
            Add assignment
          </Button>
        )}
      </div>
      {told && (
        <div className="note mt-3">
          <Told outcome={told} />
        </div>
      )}
      {isUntouched && (
        <p className="note mt-3 flex-wrap items-center">
          <span className="grow">Teaching a whole term? Start from weekly homework and two exams.</span>
          <Button aria-haspopup="dialog" onClick={() => setPlanning(true)}>
            Use the twelve-week course
          </Button>
        </p>
      )}
      <ul aria-label="Assignments">
        {set.map((entry) => (
          <AssignmentRow key={entry.id} {...rowOf(entry)}>
            {links[entry.id]}
            {editable && (
              <Button aria-haspopup="dialog" onClick={() => show(entry.id)}>
                Edit
              </Button>
            )}
          </AssignmentRow>
        ))}
      </ul>
      {editable && removed.length > 0 && (
        <Fold title="Removed assignments" aside={String(removed.length)}>
          <ul>
            {removed.map((entry) => (
              <AssignmentRow key={entry.id} {...rowOf(entry)}>
                <Button aria-disabled={restoring.pending} onClick={() => restore(entry.id)}>
                  Restore
                </Button>
              </AssignmentRow>
            ))}
          </ul>
          <RefusalNote message={restoring.refusal} className="mt-3" />
        </Fold>
      )}
      {restoring.previewDialog}
      {isPlanning && <TwelveWeeksDialog cohort={course.cohort.id} onClose={close} />}
      {open && (
        <AssignmentDialog
          course={course}
          katas={katas}
          entry={course.entries.find(({ id }) => id === open.id)}
          firstKata={open.kata}
          onClose={close}
        />
      )}
    </section>
  );
}
