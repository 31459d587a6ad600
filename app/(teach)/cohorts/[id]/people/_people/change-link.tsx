'use client';
/** Asks before changing an invitation, because its link may already have been sent. */
import { type ReactNode, useState } from 'react';
import { visibleText } from '../../../../../../content/words/visible-text.ts';
import { fieldLengthMax, type FormState } from '../../../../../../contract/form-state.ts';
import {
  correctInvitationByForm,
  removeInvitationByForm,
  replaceLinkByForm,
} from '../../../../../_server/roster/actions.ts';
import type { Person } from '../../../../../_server/roster/person.ts';
import { Question } from '../../../../../_ui/ask-first.tsx';

export type LinkChange = 'correct' | 'replace' | 'remove';

interface ChangeLinkProps {
  change: LinkChange;
  person: Person;
  onClose: () => void;
  onDone: (message: string) => void;
}

interface Asked {
  question: ReactNode;
  yes: string;
  action: (state: FormState, data: FormData) => Promise<FormState>;
  children: ReactNode;
}

export function ChangeLink({ change, person, onClose, onDone }: ChangeLinkProps) {
  return (
    <Question
      {...ask(change, person)}
      no="Cancel"
      fields={{ invitation: person.invitation! }}
      {...{ onClose, onDone }}
    />
  );
}

function ask(change: LinkChange, person: Person): Asked {
  const name = <bdi>{visibleText(person.name)}</bdi>;
  switch (change) {
    case 'correct':
      return {
        question: 'Edit name or email',
        yes: 'Save',
        action: correctInvitationByForm,
        children: <CorrectFields person={person} />,
      };
    case 'replace':
      return person.code === null
        ? {
            question: <>Invite {name} again?</>,
            yes: 'Invite again',
            action: replaceLinkByForm,
            children:
              person.place === 'left' ? (
                <p>They’ll get a new link. Their earlier submissions stay with the cohort.</p>
              ) : (
                <p>
                  They’ll get a new link. <bdi>{visibleText(person.account!.email)}</bdi>, who joined with the previous
                  link, stays in the cohort.
                </p>
              ),
          }
        : {
            question: <>Replace the link for {name}?</>,
            yes: 'Replace',
            action: replaceLinkByForm,
            children: <p>Their current link will stop working immediately. You’ll need to send them the new one.</p>,
          };
    case 'remove':
      return {
        question: <>Remove the invitation for {name}?</>,
        yes: 'Remove',
        action: removeInvitationByForm,
        children: <p>Their link will stop working immediately. You can invite them again at any time.</p>,
      };
  }
}

function CorrectFields({ person }: { person: Person }) {
  const [name, setName] = useState(person.name);
  const [email, setEmail] = useState(person.email);
  return (
    <>
      <p>The link stays the same.</p>
      <label>
        <span className="field-label">Name</span>
        <input
          className="input"
          name="name"
          required
          maxLength={fieldLengthMax}
          autoComplete="off"
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
      </label>
      <label>
        <span className="field-label">Email</span>
        <input
          data-first-focus
          className="input"
          name="email"
          inputMode="email"
          autoCapitalize="none"
          spellCheck={false}
          required
          maxLength={fieldLengthMax}
          autoComplete="off"
          value={email}
          onChange={({ target }) => setEmail(target.value)}
        />
      </label>
    </>
  );
}
