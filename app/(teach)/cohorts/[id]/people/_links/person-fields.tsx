'use client';
/** The fields of the dialogs that change one row of the roster. */
import { PlainField } from '#ui/controls/field.tsx';
import { Select } from '#ui/controls/select.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { plainName } from '#contract/roster/compare.ts';
import type { Person } from '#contract/roster/person.ts';

export function CorrectFields({ person }: { person: Person }) {
  const isSettled = person.place === 'learner' && person.account?.email === person.email;
  return (
    <>
      <p>{person.code === null ? 'This changes the roster, not their account.' : 'The link stays the same.'}</p>
      <PlainField
        label="Name"
        name="name"
        defaultValue={person.name}
        required
        data-first-focus={isSettled || undefined}
      />
      <PlainField
        label="Email"
        name="email"
        defaultValue={person.email}
        required
        inputMode="email"
        autoCapitalize="none"
        readOnly={isSettled}
        data-first-focus={!isSettled || undefined}
      />
      <div className="grid grid-cols-2 gap-3">
        <PlainField label="Student ID" name="studentId" defaultValue={person.studentId ?? ''} />
        <PlainField label="Section" name="section" defaultValue={person.section ?? ''} />
      </div>
      <PlainField
        label="Username on your learning platform"
        name="username"
        defaultValue={person.username ?? ''}
        autoCapitalize="none"
      />
    </>
  );
}

export function MatchField({ person, unmatched }: { person: Person; unmatched: readonly Person[] }) {
  const namesakes = unmatched.filter(({ name }) => plainName(name) === plainName(person.name));
  const likely =
    unmatched.find(({ email }) => email === person.email) ?? (namesakes.length === 1 ? namesakes[0] : null);
  return (
    <>
      <p>
        The learner’s work will count under this row’s student ID and section. Anyone can type a name or an address, so
        be sure it’s them.
      </p>
      <label>
        <span className="field-label">Learner who has joined</span>
        <Select data-first-focus name="learner" required defaultValue={likely?.account!.id}>
          <option value="">Choose a learner</option>
          {unmatched.map(({ account, name }) => (
            <option key={account!.id} value={account!.id}>
              {visibleText(`${name}, ${account!.email}`)}
            </option>
          ))}
        </Select>
      </label>
    </>
  );
}
