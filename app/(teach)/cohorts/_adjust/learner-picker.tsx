'use client';
/** Ticks learners one by one, or all that a search or a section shows. The list is one stop for Tab. */
import { useState, type KeyboardEvent } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { listsSection, sectionsAmong } from '#contract/roster/sections.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { AssignmentChoice, LearnerChoice } from '#server/summaries/adjustment/select-choices.ts';
import { Button } from '#ui/controls/button.tsx';
import { SectionSelect } from '#ui/controls/select.tsx';
import { searchFor } from '../_board/board-view.ts';
import { Checkbox } from '../_forms/checkbox.tsx';
import { FindField } from '../_forms/find-field.tsx';
import { PresentGrade } from './present-grade.tsx';
import type { Typed } from './typed.ts';

interface LearnerPickerProps {
  learners: readonly LearnerChoice[];
  assignment: AssignmentChoice | undefined;
  typed: Typed;
  onTick: (ticked: ReadonlySet<string>) => void;
}

export function LearnerPicker({ learners, assignment, typed, onTick }: LearnerPickerProps) {
  const [find, setFind] = useState('');
  const [section, setSection] = useState('');
  const [focused, setFocused] = useState('');
  // A group that came ticked stands at the top, where the instructor can check it.
  const [first] = useState(typed.ticked);
  const sections = sectionsAmong(learners.map((one) => one.section));
  const finds = searchFor(find);
  const shown = learners
    .filter((one) => section === '' || listsSection(one.section, section))
    .filter(({ name, email, studentId }) => finds(`${name} ${email} ${studentId ?? ''}`));
  shown.sort((one, other) => Number(first.has(other.id)) - Number(first.has(one.id)));
  const tabStop = shown.find(({ id }) => id === focused) ?? shown[0];
  const isTicked = ({ id }: LearnerChoice) => typed.ticked.has(id);
  const ticked = learners.filter(isTicked);
  const unseen = ticked.length - shown.filter(isTicked).length;
  const unshared = ticked.filter(({ grades }) => assignment && grades[assignment.id]!.points === null);
  const tick = (some: readonly LearnerChoice[], on: boolean) => {
    const after = on ? [...ticked, ...some] : ticked.filter((one) => !some.includes(one));
    onTick(new Set(after.map(({ id }) => id)));
  };
  return (
    <fieldset className="min-w-0 text-13">
      <legend className="field-label">Learners</legend>
      <div className="flex gap-2">
        <FindField
          label="Find learners"
          name="learners"
          className="min-w-0"
          placeholder="Name, email or ID"
          maxLength={254}
          value={find}
          onType={setFind}
          onKeyDown={moveFocus}
        />
        <SectionSelect
          box="flex-none"
          className="h-full max-w-36 truncate"
          sections={sections}
          value={section}
          onChoose={setSection}
        />
      </div>
      <div className="flex items-center justify-between gap-2 border-b border-line-strong px-1">
        <label className="flex min-h-11 items-center gap-2.5 font-medium">
          <Checkbox
            checked={shown.length > 0 && shown.every(isTicked)}
            onTick={(on) => tick(shown, on)}
            onKeyDown={moveFocus}
          />
          {shown.length === learners.length ? 'Everyone' : 'Everyone shown'} ({grouped(shown.length)})
        </label>
        <span aria-live="polite" className="text-right text-ink-2">
          {grouped(ticked.length)} ticked{unseen > 0 && `, ${grouped(unseen)} not shown`}
        </span>
      </div>
      <ul className="h-52 overflow-y-auto border-b border-line-strong">
        {shown.map((learner) => (
          <li key={learner.id} className="border-b border-line">
            <label className="flex min-h-11 items-center gap-2.5 px-1 hover:bg-hover">
              <Checkbox
                className="scroll-my-4"
                tabIndex={learner === tabStop ? 0 : -1}
                checked={isTicked(learner)}
                onTick={(on) => tick([learner], on)}
                onFocus={() => setFocused(learner.id)}
                onKeyDown={moveFocus}
              />
              <span className="min-w-0 grow">
                <span className="flex gap-2">
                  <bdi className="truncate">{visibleText(learner.name)}</bdi>
                  {learner.left && <span className="text-ink-3">left</span>}
                </span>
                <bdi className="block truncate text-12 text-ink-3">{visibleText(learner.email)}</bdi>
              </span>
              {assignment && <PresentGrade learner={learner} assignment={assignment} />}
            </label>
          </li>
        ))}
        {shown.length === 0 && <li className="px-1 py-3 text-ink-2">No learner matches.</li>}
      </ul>
      {unshared.length > 0 && (
        <p className="note note-ochre mt-2 flex-wrap items-center justify-between py-2">
          Only learners who share their work can get points.
          <Button onClick={() => tick(unshared, false)}>Untick {counted(unshared.length, 'learner')}</Button>
        </p>
      )}
    </fieldset>
  );
}

const steps: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1, Enter: 1 };

/** Moves from the search through the ticks. Enter does too, or it would save before the choice is complete. */
function moveFocus(event: KeyboardEvent<HTMLInputElement>): void {
  const step = steps[event.key];
  if (step === undefined || event.nativeEvent.isComposing) return;
  event.preventDefault();
  const inputs = [...event.currentTarget.closest('fieldset')!.querySelectorAll('input')];
  inputs[inputs.indexOf(event.currentTarget) + step]?.focus();
}
