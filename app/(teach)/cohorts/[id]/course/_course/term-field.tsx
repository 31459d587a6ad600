'use client';
/** The field for one term. It knows a term only by its kind of input, and takes its place in a grid of three columns. */
import { useId } from 'react';
import { Tick } from '#app/(teach)/cohorts/_forms/tick.tsx';
import { fieldOf, type TermName } from '#content/course/terms.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { weekdayOf } from '#contract/text/wall-time.ts';
import type { ManagedCourse } from '#server/cohorts/assignment/select-course.ts';
import { Field } from '#ui/controls/field.tsx';
import { partsOf, type Draft } from './draft.ts';

interface TermFieldProps {
  name: TermName;
  draft: Draft;
  /** Those that can be ticked. */
  languages: ManagedCourse['languages'];
  fault: string | undefined;
  onChange(given: Partial<Draft>): void;
}

export function TermField({ name, draft, languages, fault, onChange }: TermFieldProps) {
  const id = useId();
  const { label, input, unit, hint } = fieldOf(name);
  const value = draft[name];
  const set = (typed: Draft[TermName]) => onChange({ [name]: typed });
  const invalid = fault ? true : undefined;
  const noteOf = (advice?: string) => (
    <p id={`${id}-note`} className={`hint empty:hidden ${fault ? 'text-shu' : ''}`}>
      {fault ?? advice}
    </p>
  );

  if (typeof value === 'boolean')
    return (
      <div className="col-span-full -my-1">
        <Tick checked={value} hint={fault ?? hint} invalid={invalid} onChange={set}>
          {label}
        </Tick>
      </div>
    );
  if (typeof value !== 'string')
    return (
      <fieldset className="col-span-full min-w-0" aria-describedby={`${id}-note`}>
        <legend className="field-label">{label}</legend>
        <LanguageTicks value={value} languages={languages} invalid={invalid} onChange={set} />
        {noteOf(hint)}
      </fieldset>
    );
  if (input === 'date')
    return (
      <div>
        <DateInputs id={id} name={name} value={value} invalid={invalid} onChange={set} />
        {/* The dates' hints are about homework. */}
        {noteOf(draft.supervised ? undefined : hint)}
      </div>
    );
  return (
    <div className={input === 'text' || unit ? 'wide:col-span-2' : ''}>
      <Field
        label={label}
        hint={hint}
        refusal={fault}
        className={input === 'number' ? 'w-24' : ''}
        inputMode={input === 'number' ? 'numeric' : undefined}
        autoComplete="off"
        value={value}
        onChange={({ target }) => set(target.value)}
      >
        {unit && <span className="absolute inset-y-0 left-26 flex items-center text-ink-2">{unit}</span>}
      </Field>
    </div>
  );
}

interface DateInputsProps {
  id: string;
  name: TermName;
  value: string;
  invalid: boolean | undefined;
  onChange(value: string): void;
}

function DateInputs({ id, name, value, invalid, onChange }: DateInputsProps) {
  const { label } = fieldOf(name);
  const { day, time } = partsOf(name, value);
  const common = { 'aria-invalid': invalid, 'aria-describedby': `${id}-note`, autoComplete: 'off' };
  const clear = () => {
    onChange('');
    // The button disappears with the date.
    document.getElementById(id)?.focus();
  };
  return (
    <>
      <div className="field-label justify-start gap-2">
        <label htmlFor={id}>{label}</label>
        <span className="grow font-normal text-ink-3">{day && weekdayOf(day)}</span>
        {day && (
          <button
            type="button"
            aria-label={`Clear ${label}`}
            className="font-normal text-ink-2 underline"
            onClick={clear}
          >
            Clear
          </button>
        )}
      </div>
      <div className="flex gap-1.5">
        <input
          id={id}
          type="date"
          min="2000-01-01"
          max="2099-12-31"
          className="input min-w-0 flex-1 px-2"
          value={day}
          onChange={({ target }) => onChange(`${target.value}T${time}`)}
          {...common}
        />
        <input
          type="time"
          aria-label={`${label} at`}
          // The picker would cover "PM".
          className={`input w-26 flex-none px-2 [&::-webkit-calendar-picker-indicator]:hidden ${day ? '' : 'text-ink-3'}`}
          value={time}
          onChange={({ target }) => onChange(`${day}T${target.value}`)}
          {...common}
        />
      </div>
    </>
  );
}

interface LanguageTicksProps extends Pick<TermFieldProps, 'languages'> {
  value: readonly Language[] | null;
  invalid: boolean | undefined;
  onChange(value: readonly Language[] | null): void;
}

/** With every box ticked the list is empty, which also admits languages that are added later. */
function LanguageTicks({ value, languages, invalid, onChange }: LanguageTicksProps) {
  const all = languages.map(({ language }) => language);
  const ticked = value?.length === 0 ? all : (value ?? []);
  const turn = (language: Language, on: boolean) => {
    const next = all.filter((one) => (one === language ? on : ticked.includes(one)));
    onChange(next.length === 0 ? null : next.length === all.length ? [] : next);
  };
  return (
    <div className="flex flex-wrap gap-x-5">
      {languages.map(({ language, offered }) => (
        <Tick
          key={language}
          checked={ticked.includes(language)}
          invalid={invalid}
          onChange={(on) => turn(language, on)}
        >
          {languageTraits[language].name}
          {!offered && <span className="text-13 text-ochre"> not available now</span>}
        </Tick>
      ))}
    </div>
  );
}
