'use client';
/** The fields of the dialogs that change one row of the roster. Their state keeps what was typed after a refusal. */
import { type ComponentProps, useState } from 'react';
import { Select } from '#ui/controls/select.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { plainName } from '#contract/roster/compare.ts';
import type { Person } from '#contract/roster/person.ts';
import { fieldLengthMax } from '#contract/site/form-state.ts';

export function CorrectFields({ person }: { person: Person }) {
  const isSettled = person.place === 'learner' && person.account?.email === person.email;
  return (
    <>
      <p>{person.code === null ? 'This changes the roster, not their account.' : 'The link stays the same.'}</p>
      <Field label="Name" name="name" initial={person.name} required data-first-focus={isSettled || undefined} />
      <Field
        label="Email"
        name="email"
        initial={person.email}
        required
        inputMode="email"
        autoCapitalize="none"
        readOnly={isSettled}
        data-first-focus={!isSettled || undefined}
      />
      <div className="grid grid-cols-2 gap-3">
        <Field label="Student ID" name="studentId" initial={person.studentId ?? ''} />
        <Field label="Section" name="section" initial={person.section ?? ''} />
      </div>
      <Field
        label="Username on your learning platform"
        name="username"
        initial={person.username ?? ''}
        autoCapitalize="none"
      />
    </>
  );
}

function Field({ label, initial, ...input }: ComponentProps<'input'> & { label: string; initial: string }) {
  const [value, setValue] = useState(initial);
  return (
    <label>
      <span className="field-label">{label}</span>
      <input
        className="input read-only:text-ink-3"
        maxLength={fieldLengthMax}
        autoComplete="off"
        spellCheck={false}
        value={value}
        onChange={({ target }) => setValue(target.value)}
        {...input}
      />
    </label>
  );
}

export function MatchField({ person, unmatched }: { person: Person; unmatched: readonly Person[] }) {
  const namesakes = unmatched.filter(({ name }) => plainName(name) === plainName(person.name));
  const likely =
    unmatched.find(({ email }) => email === person.email) ?? (namesakes.length === 1 ? namesakes[0] : null);
  const [learner, setLearner] = useState(likely?.account!.id ?? '');
  return (
    <>
      <p>
        The learner’s work will count under this row’s student ID and section. Anyone can type a name or an address, so
        be sure it’s them.
      </p>
      <label>
        <span className="field-label">Learner who joined by the code</span>
        <Select
          data-first-focus
          name="learner"
          required
          value={learner}
          onChange={({ target }) => setLearner(target.value)}
        >
          <option value="">Choose a learner</option>
          {unmatched.map(({ account, name, email }) => (
            <option key={account!.id} value={account!.id}>
              {visibleText(`${name}, ${email}`)}
            </option>
          ))}
        </Select>
      </label>
    </>
  );
}
