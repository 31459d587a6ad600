'use client';
/** Asks before changing an invitation, because its link may already have been sent. */
import type { ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Person } from '#contract/roster/person.ts';
import type { FormState } from '#contract/site/form-state.ts';
import {
  correctInvitationByForm,
  mailInvitationByForm,
  matchLearnerByForm,
  removeInvitationByForm,
  replaceLinkByForm,
} from '#server/cohorts/roster/actions.ts';
import { Question } from '#ui/controls/ask-first.tsx';
import { CorrectFields, MatchField } from './person-fields.tsx';

export type LinkChange = 'correct' | 'mail' | 'match' | 'replace' | 'remove';

interface ChangeLinkProps {
  change: LinkChange;
  person: Person;
  /** The members who are on no row of the roster. */
  unmatched: readonly Person[];
  onClose: () => void;
  onDone: (message: string) => void;
}

interface Asked {
  question: ReactNode;
  yes: string;
  action: (state: FormState, data: FormData) => Promise<FormState>;
  children: ReactNode;
}

export function ChangeLink({ change, person, unmatched, onClose, onDone }: ChangeLinkProps) {
  return (
    <Question
      {...ask(change, person, unmatched)}
      fields={{ invitation: person.invitation! }}
      onClose={onClose}
      onDone={onDone}
    />
  );
}

function ask(change: LinkChange, person: Person, unmatched: readonly Person[]): Asked {
  const name = <bdi>{visibleText(person.name)}</bdi>;
  switch (change) {
    case 'correct':
      return {
        question: 'Edit details',
        yes: 'Save',
        action: correctInvitationByForm,
        children: <CorrectFields person={person} />,
      };
    case 'mail':
      return {
        question: <>Email {name} their link?</>,
        yes: 'Send',
        action: mailInvitationByForm,
        children: <p>It will go to {person.email}.</p>,
      };
    case 'match':
      return {
        question: <>Has {name} already joined by the code?</>,
        yes: 'Match',
        action: matchLearnerByForm,
        children: <MatchField person={person} unmatched={unmatched} />,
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
