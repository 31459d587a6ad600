'use client';
/** Asks before changing an invitation, because its link may already have been sent. */
import type { ComponentProps } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Person } from '#contract/roster/person.ts';
import {
  correctInvitationByForm,
  mailInvitationByForm,
  matchLearnerByForm,
  removeInvitationByForm,
  replaceLinkByForm,
} from '#server/cohorts/roster/actions.ts';
import type { Question } from '#ui/controls/ask-first.tsx';
import { CorrectFields, MatchField } from './person-fields.tsx';

export type LinkChange = 'correct' | 'mail' | 'match' | 'replace' | 'reinvite' | 'remove';

type Asked = Pick<ComponentProps<typeof Question>, 'question' | 'yes' | 'action' | 'children'>;

/** `unmatched` holds the members who are on no row of the roster. */
export function questionAbout(change: LinkChange, person: Person, unmatched: readonly Person[]): Asked {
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
      return {
        question: <>Replace the link for {name}?</>,
        yes: 'Replace',
        action: replaceLinkByForm,
        children: <p>Their current link will stop working immediately. You’ll need to send them the new one.</p>,
      };
    case 'reinvite':
      return {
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
