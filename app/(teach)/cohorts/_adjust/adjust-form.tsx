'use client';
/** Chooses an assignment and learners, and saves their adjustment. */
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState, type FormEvent } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { AdjustmentFault } from '#contract/teaching/adjustment.ts';
import { counted } from '#contract/text/counted.ts';
import { adjustGrades } from '#server/summaries/adjustment/actions.ts';
import type { Choices, AssignmentChoice } from '#server/summaries/adjustment/select-choices.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Select } from '#ui/controls/select.tsx';
import { useSending } from '../_forms/use-sending.tsx';
import { AdjustFields } from './adjust-fields.tsx';
import { LearnerPicker } from './learner-picker.tsx';
import { PresentGrade } from './present-grade.tsx';
import { reveal } from './reveal.ts';
import { blank, faultOf, lossWords, requestOf, type Typed } from './typed.ts';

export interface AdjustFormProps {
  cohort: string;
  /** The only learner, on their own page. */
  account: string | undefined;
  /** It gets the focus. */
  firstField: AdjustmentFault['field'];
  choices: Choices;
  /** Undefined until the instructor chooses one. */
  assignment: AssignmentChoice | undefined;
  typed: Typed;
  onType: (more: Partial<Typed>) => void;
  reload: () => Promise<void>;
  onClose: () => void;
}

const focusIn = (form: HTMLFormElement | null, field: AdjustmentFault['field']): void =>
  form?.querySelector<HTMLElement>(`[name="${field}"]`)?.focus();

export function AdjustForm(props: AdjustFormProps) {
  const { cohort, account, firstField, choices, assignment, typed, onType, reload, onClose } = props;
  const router = useRouter();
  const form = useRef<HTMLFormElement>(null);
  const { send, pending, refusal, setRefusal } = useSending({ reload });
  const [invalid, setInvalid] = useState<AdjustmentFault['field']>();
  /** How many learners the last save reached, until the instructor types again. */
  const [saved, setSaved] = useState(0);
  useEffect(() => focusIn(form.current, firstField), [firstField]);
  const chosen = choices.learners.filter(({ id }) => account !== undefined || typed.ticked.has(id));

  const type = (more: Partial<Typed>) => {
    onType(more);
    setRefusal(null);
    setInvalid(undefined);
    setSaved(0);
  };
  const refuse = ({ field, message }: AdjustmentFault) => {
    setRefusal(message);
    setInvalid(field);
    focusIn(form.current, field);
  };
  const finish = () => {
    onType({ ...blank, assignment: assignment!.id });
    setSaved(chosen.length);
    router.refresh();
    // A learner's own page shows the result. Elsewhere only this dialog does.
    if (account !== undefined) onClose();
  };
  const save = (event: FormEvent) => {
    event.preventDefault();
    if (pending || saved > 0) return;
    if (assignment === undefined) return refuse({ field: 'assignment', message: 'Choose an assignment.' });
    const request = requestOf(cohort, typed, assignment, chosen);
    const fault = faultOf(request, assignment);
    if (fault) return refuse(fault);
    setInvalid(undefined);
    send(() => adjustGrades(request), finish);
  };

  return (
    <form ref={form} onSubmit={save} className="mt-3 grid grid-cols-1 gap-3">
      <label className="field">
        <span className="field-label">Assignment</span>
        <Select
          name="assignment"
          className="h-10 w-full text-14"
          value={assignment?.id ?? ''}
          onChoose={(id) => type({ assignment: id })}
        >
          <option value="" disabled>
            Choose an assignment
          </option>
          {choices.assignments.map((one) => (
            <option key={one.id} value={one.id}>
              {visibleText(one.title)}
            </option>
          ))}
        </Select>
      </label>
      {account === undefined ? (
        <LearnerPicker
          learners={choices.learners}
          assignment={assignment}
          typed={typed}
          onTick={(ticked) => type({ ticked })}
        />
      ) : (
        <p className="-mt-1 flex min-h-5 flex-wrap items-baseline gap-x-2 text-13" aria-live="polite">
          {assignment && (
            <>
              Now: <PresentGrade learner={chosen[0]!} assignment={assignment} />
            </>
          )}
        </p>
      )}
      <AdjustFields typed={typed} assignment={assignment} invalid={invalid} onType={type} />
      <RefusalNote ref={reveal} message={refusal && visibleText(refusal)} className="wrap-anywhere" />
      <div className="flex flex-wrap items-center gap-2">
        <Button type="submit" look="primary" aria-disabled={pending}>
          {chosen.length > 1 ? `Save for ${counted(chosen.length, 'learner')}` : 'Save'}
        </Button>
        <Button onClick={onClose}>Close</Button>
        <p role="status" className="grow basis-56 text-13 font-medium">
          {saved > 0 && (
            <span ref={reveal} className="scroll-mb-6">
              Saved for {counted(saved, 'learner')}.
            </span>
          )}
          {assignment && <span className="text-ochre">{lossWords(typed, assignment, chosen)}</span>}
        </p>
      </div>
    </form>
  );
}
