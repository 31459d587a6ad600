'use client';
/** The form for one assignment. Its fields follow from content/course/terms.ts. */
import { useId, useState, type SubmitEvent } from 'react';
import { flushSync } from 'react-dom';
import { Dialog } from '#ui/controls/dialog.tsx';
import { fieldOf, isApplying, isFolded, termNames, type TermName, type Terms } from '#content/course/terms.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { withOr } from '#contract/text/lists.ts';
import { zoneWords } from '#contract/teaching/zones.ts';
import { saveAssignment, setAssignmentInCourse } from '#server/cohorts/assignment/actions.ts';
import type { Entry, ManagedCourse } from '#server/cohorts/assignment/select-course.ts';
import { Button } from '#ui/controls/button.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Select } from '#ui/controls/select.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import type { ListedKata } from './listed-kata.ts';
import { notesOn } from './notes.ts';
import { TermField } from './term-field.tsx';
import { useDraft } from './use-draft.ts';
import { useSaving } from './use-saving.ts';

interface AssignmentDialogProps {
  course: ManagedCourse;
  katas: readonly ListedKata[];
  /** Undefined for a new assignment. */
  entry: Entry | undefined;
  /** The slug of the kata that a new assignment starts with. */
  firstKata?: string;
  /** Without an outcome, nothing was saved. */
  onClose(outcome?: { message: string }): void;
}

const optionsOf = (katas: readonly ListedKata[]) =>
  katas.map(({ slug, title }) => (
    <option key={slug} value={slug}>
      {title}
    </option>
  ));

/** Sums up the folded terms. */
function countingWords(terms: Terms, kata: ListedKata): string {
  const { timed, languages, partial, latePercent } = terms;
  const isInside = (name: TermName) => isApplying(name, terms, kata) && isFolded(name, kata);
  const names = withOr(languages.map((one) => languageTraits[one].name)) || 'any language';
  const conditions = [
    isInside('languages') && `in ${names}`,
    isInside('partial') && (partial ? 'by its marks' : 'once accepted'),
    isInside('timed') && (timed ? 'against the clock' : 'with or without a clock'),
    isInside('latePercent') && (latePercent === null ? 'and in full if late' : `and at ${latePercent}% if late`),
  ];
  return `Work counts ${conditions.filter(Boolean).join(', ')}`;
}

export function AssignmentDialog({ course, katas, entry, firstKata, onClose }: AssignmentDialogProps) {
  const id = useId();
  const cohort = course.cohort.id;
  const { kata, draft, terms, faults, change, choose } = useDraft(course, katas, entry, firstKata);
  const { save, pending, refusal, previewDialog } = useSaving(onClose);
  /** Faults wait for the first try, because most fields are invalid while they are being typed. */
  const [tried, setTried] = useState(false);
  const [isUnfolded, setUnfolded] = useState(false);
  const languages = course.languages.filter(({ language }) => kata.languages.includes(language));
  const offered = katas.filter(({ withdrawn }) => !withdrawn);
  const own = offered.filter(({ isOwn }) => isOwn);
  const shown = termNames.filter(
    (name) => isApplying(name, terms, kata) && (!fieldOf(name).retired || entry?.terms[name]),
  );
  const fieldFor = (name: TermName) => (
    <TermField
      key={name}
      name={name}
      draft={draft}
      languages={languages}
      fault={tried ? faults.find(({ term }) => term === name)?.message : undefined}
      onChange={change}
    />
  );

  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    flushSync(() => {
      setTried(true);
      if (faults.some(({ term }) => isFolded(term, kata))) setUnfolded(true);
    });
    if (faults.length > 0) return event.currentTarget.querySelector<HTMLElement>('[aria-invalid]')?.focus();
    const subject = entry ? { assignment: entry.id, seen: entry.terms } : { kata: kata.slug };
    save(saveAssignment, { cohort, subject, terms });
  };
  // Closing could not stop a save that is on its way.
  const cancel = () => {
    if (!pending) onClose();
  };
  return (
    <>
      <Dialog hanging title={entry ? 'Edit assignment' : 'Add assignment'} onClose={cancel} className="w-[54rem]">
        <form onSubmit={submit}>
          <p className="mt-1 text-13 text-ink-2">
            {entry && `Its kata is ${kata.title}. To set another, remove it and add a new assignment. `}Dates are in the
            time zone {zoneWords(course.zone)}.
          </p>
          <div className="mt-4 grid grid-cols-1 gap-4 wide:grid-cols-3">
            {!entry && (
              <div className="col-span-full">
                <label htmlFor={id} className="field-label">
                  Kata
                </label>
                <Select id={id} box="max-w-full" className="min-w-0" value={kata.slug} onChoose={choose}>
                  {optionsOf(offered.filter(({ isOwn }) => !isOwn))}
                  {own.length > 0 && <optgroup label="Own katas">{optionsOf(own)}</optgroup>}
                </Select>
              </div>
            )}
            {shown.filter((name) => !isFolded(name, kata)).map(fieldFor)}
          </div>
          <div className="verdict-folds">
            <Fold
              title={countingWords(terms, kata)}
              aside="Change"
              open={isUnfolded}
              onToggle={({ currentTarget }) => setUnfolded(currentTarget.open)}
            >
              <div className="grid grid-cols-1 gap-4 pt-1 pb-4">
                {shown.filter((name) => isFolded(name, kata)).map(fieldFor)}
              </div>
            </Fold>
          </div>
          <div role="status">
            {notesOn(terms, { course, kata, entry }).map((note, index) => (
              <p key={index} className="mt-3 text-13 text-ochre">
                <WithCode>{note}</WithCode>
              </p>
            ))}
          </div>
          <RefusalNote message={refusal} className="mt-4" />
          <p className="mt-5 flex flex-wrap gap-2">
            <Button type="submit" look="primary" aria-disabled={pending}>
              {pending ? 'Saving' : 'Save assignment'}
            </Button>
            <Button onClick={cancel}>Cancel</Button>
            {entry && (
              <Button
                look="ghost"
                className="ml-auto"
                onClick={() => save(setAssignmentInCourse, { cohort, assignment: entry.id, isSet: false })}
              >
                Remove from course
              </Button>
            )}
          </p>
        </form>
      </Dialog>
      {previewDialog}
    </>
  );
}
