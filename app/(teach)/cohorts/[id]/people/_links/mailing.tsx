'use client';
/** The table's parts about mail. They show nothing if the site sends none. */
import { isUnmailed, type Person } from '#contract/roster/person.ts';
import { counted } from '#contract/text/counted.ts';
import { mailInvitationsByForm } from '#server/cohorts/roster/actions.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { DeliveryStatus } from '#ui/mail/delivery.tsx';

export function Mailed({ person: { mail, email } }: { person: Person }) {
  if (mail === undefined) return null;
  return (
    <span className="block text-12 whitespace-normal wrap-anywhere text-ink-3">
      {mail === null ? (
        'Not emailed'
      ) : mail.email === email ? (
        <DeliveryStatus delivery={mail} />
      ) : (
        `Emailed only to ${mail.email}. If that isn’t theirs, replace the link.`
      )}
    </span>
  );
}

interface MailTheRestProps {
  cohort: string;
  people: readonly Person[];
  onDone: (message: string) => void;
}

export function MailTheRest({ cohort, people, onDone }: MailTheRestProps) {
  const { length } = people.filter(isUnmailed);
  if (length === 0) return null;
  const label = `Email ${counted(length, 'person', 'people')}`;
  return (
    <AskFirst
      label={label}
      question={`${label}?`}
      yes="Send"
      action={mailInvitationsByForm}
      fields={{ cohort }}
      onDone={onDone}
    >
      <p>Everyone who hasn’t been emailed, or whose email failed, will get their personal link.</p>
    </AskFirst>
  );
}
