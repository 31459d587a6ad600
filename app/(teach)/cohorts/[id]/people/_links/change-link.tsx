'use client';
/** Asks before changing an invitation, because its link may already have been sent. */
import type { ComponentProps } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Person } from '#contract/roster/person.ts';
import { markOffPlatformByForm } from '#server/cohorts/linked/actions.ts';
import {
  correctInvitationByForm,
  mailInvitationByForm,
  matchLearnerByForm,
  removeInvitationByForm,
  replaceLinkByForm,
} from '#server/cohorts/roster/actions.ts';
import type { Question } from '#ui/controls/ask-first.tsx';
import { CorrectFields, MatchField } from './person-fields.tsx';

export type LinkChange = 'correct' | 'mail' | 'match' | 'replace' | 'reinvite' | 'unmatch' | 'dismiss' | 'remove';

type Asked = Pick<ComponentProps<typeof Question>, 'question' | 'yes' | 'action' | 'children'>;

/** `unmatched` holds the members who may be matched to this person's row. */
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
        question: <>Has {name} already joined?</>,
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
    case 'unmatch':
      return {
        question: <>Undo the match for {name}?</>,
        yes: 'Undo',
        action: replaceLinkByForm,
        children: (
          <p>
            <bdi>{visibleText(person.account!.email)}</bdi> keeps its work, but no longer holds this row. {name} can
            then come from the platform with another account, and sit the exams again.
          </p>
        ),
      };
    case 'dismiss':
      return {
        question: <>Is {name} not in the platform’s course?</>,
        yes: 'Dismiss',
        action: markOffPlatformByForm,
        children: (
          <>
            <p>This account stays as it is, and no longer holds back anybody’s zeros.</p>
            <p>
              If its owner is in the course, cancel. Have them click a link there, or choose “Match to a learner” on
              their row.
            </p>
            <p>If a second account of theirs holds that row, first ask the operator to unlink that one.</p>
          </>
        ),
      };
    case 'remove':
      if (person.onPlatform)
        return {
          question: <>Remove {name} from the list?</>,
          yes: 'Remove',
          action: removeInvitationByForm,
          children: (
            <p>
              {person.listed
                ? 'They’ll get no more zeros, and stay off this list unless they click a link as a learner.'
                : 'They’ll come back if they enrol again.'}
            </p>
          ),
        };
      return {
        question: <>Remove the invitation for {name}?</>,
        yes: 'Remove',
        action: removeInvitationByForm,
        children: <p>Their link will stop working immediately. You can invite them again at any time.</p>,
      };
  }
}
