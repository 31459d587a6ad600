'use client';
/** The fields of the dialogs that change one row of the roster. */
import { useState } from 'react';
import { KeptField } from '#app/(teach)/cohorts/_forms/kept-field.tsx';
import { Select } from '#ui/controls/select.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { plainName } from '#contract/roster/compare.ts';
import type { Person } from '#contract/roster/person.ts';

export function CorrectFields({ person }: { person: Person }) {
  const isSettled = person.place === 'learner' && person.account?.email === person.email;
  return (
    <>
      <p>{person.code === null ? 'This changes the roster, not their account.' : 'The link stays the same.'}</p>
      <KeptField label="Name" name="name" initial={person.name} required data-first-focus={isSettled || undefined} />
      <KeptField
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
        <KeptField label="Student ID" name="studentId" initial={person.studentId ?? ''} />
        <KeptField label="Section" name="section" initial={person.section ?? ''} />
      </div>
      <KeptField
        label="Username on your learning platform"
        name="username"
        initial={person.username ?? ''}
        autoCapitalize="none"
      />
    </>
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
        <Select data-first-focus name="learner" required value={learner} onChoose={setLearner}>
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
