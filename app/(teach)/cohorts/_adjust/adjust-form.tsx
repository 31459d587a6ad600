'use client';
/** Chooses an assignment and learners, and saves their adjustment. */
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState, useTransition, type FormEvent } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { AdjustmentFault } from '#contract/teaching/adjustment.ts';
import { counted } from '#contract/text/counted.ts';
import { adjustGrades } from '#server/summaries/adjustment/actions.ts';
import type { Choices, AssignmentChoice } from '#server/summaries/adjustment/select-choices.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Select } from '#ui/controls/select.tsx';
import { AdjustFields } from './adjust-fields.tsx';
import { answered, unreachable } from './answered.ts';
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

type Outcome =
  | { kind: 'saved'; count: number }
  | { kind: 'refused'; message: string; field?: AdjustmentFault['field'] };

const focusIn = (form: HTMLFormElement | null, field: AdjustmentFault['field']): void =>
  form?.querySelector<HTMLElement>(`[name="${field}"]`)?.focus();

export function AdjustForm(props: AdjustFormProps) {
  const { cohort, account, firstField, choices, assignment, typed, onType, reload, onClose } = props;
  const router = useRouter();
  const form = useRef<HTMLFormElement>(null);
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  const [sending, startSending] = useTransition();
  useEffect(() => focusIn(form.current, firstField), [firstField]);
  const chosen = choices.learners.filter(({ id }) => account !== undefined || typed.ticked.has(id));
  const refusal = outcome?.kind === 'refused' ? outcome : null;

  const type = (more: Partial<Typed>) => {
    onType(more);
    setOutcome(null);
  };
  const refuse = (fault: AdjustmentFault) => {
    setOutcome({ kind: 'refused', ...fault });
    focusIn(form.current, fault.field);
  };
  const save = (event: FormEvent) => {
    event.preventDefault();
    if (sending || outcome?.kind === 'saved') return;
    if (assignment === undefined) return refuse({ field: 'assignment', message: 'Choose an assignment.' });
    const request = requestOf(cohort, typed, assignment, chosen);
    const fault = faultOf(request, assignment);
    if (fault) return refuse(fault);
    setOutcome(null);
    startSending(async () => {
      const answer = await answered(adjustGrades(request));
      // After a lost answer the request must stay the same, so that the server knows it for a repeat.
      if (answer !== unreachable) await reload();
      if (answer.kind === 'refused') return setOutcome(answer);
      onType({ ...blank, assignment: assignment.id });
      setOutcome({ kind: 'saved', count: chosen.length });
      router.refresh();
      // A learner's own page shows the result. Elsewhere only this dialog does.
      if (account !== undefined) onClose();
    });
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
      <AdjustFields typed={typed} assignment={assignment} invalid={refusal?.field} onType={type} />
      <RefusalNote ref={reveal} message={refusal && visibleText(refusal.message)} className="wrap-anywhere" />
      <div className="flex flex-wrap items-center gap-2">
        <Button type="submit" look="primary" aria-disabled={sending}>
          {chosen.length > 1 ? `Save for ${counted(chosen.length, 'learner')}` : 'Save'}
        </Button>
        <Button onClick={onClose}>Close</Button>
        <p role="status" className="grow basis-56 text-13 font-medium">
          {outcome?.kind === 'saved' && (
            <span ref={reveal} className="scroll-mb-6">
              Saved for {counted(outcome.count, 'learner')}.
            </span>
          )}
          {assignment && <span className="text-ochre">{lossWords(typed, assignment, chosen)}</span>}
        </p>
      </div>
    </form>
  );
}
