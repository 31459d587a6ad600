'use client';
/** One invited person: their link while it is open, and afterwards when they joined. */
import { Ellipsis } from 'lucide-react';
import { CopyButton } from '#app/(teach)/cohorts/_forms/copy-button.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import type { Person } from '#contract/roster/person.ts';
import { Disclosure, panelItem } from '#ui/controls/disclosure.tsx';
import { icon } from '#ui/signs/icon.ts';
import { Held } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { LinkChange } from './change-link.tsx';
import { linkOf } from './link-lines.ts';
import { Mailed } from './mailing.tsx';

interface LinkRowProps {
  person: Person;
  /** Whether the cohort has a roster, and whether any member is on none of its rows. */
  roster: { exists: boolean; unmatched: boolean };
  onAsk: (change: LinkChange) => void;
}

export function LinkRow({ person, roster, onAsk }: LinkRowProps) {
  const { invitation, name, place, listed, code, studentId, section, mail } = person;
  const shownName = visibleText(name);
  const open = place === 'invited' || place === 'left' || joinedByAnother(person);
  const remark = !listed ? 'not on the latest list' : invitation === null && roster.exists ? 'not on the roster' : null;
  const offer = (change: LinkChange, label: string) => (
    <button type="button" className={panelItem} onClick={() => onAsk(change)}>
      {label}
    </button>
  );
  return (
    <tr>
      <th scope="row" className="truncate py-1! font-medium!">
        <bdi>{shownName}</bdi>
        {(studentId ?? section) !== null && (
          <span className="block truncate text-12 font-normal text-ink-3">
            {studentId !== null && <Detail label="Student ID" value={studentId} />}
            {studentId !== null && section !== null && ' · '}
            {section !== null && <Detail label="Section" value={section} />}
          </span>
        )}
        {remark && (
          <span className="block max-wide:hidden">
            <span className="tag">{remark}</span>
          </span>
        )}
        <span className="block truncate font-normal text-ink-2 wide:hidden">
          <Address person={person} />
          {remark && <span className="block text-ink-3">{remark}</span>}
          {code === null && (
            <span className="block">
              <Place person={person} />
            </span>
          )}
        </span>
      </th>
      <td className="truncate py-1! text-ink-2 max-wide:hidden">
        <Address person={person} />
      </td>
      <td className="max-wide:hidden">
        {code === null ? (
          <Place person={person} />
        ) : (
          <span className="font-mono text-ink-2" translate="no">
            /invited/<span className="text-ink">{code}</span>
          </span>
        )}
      </td>
      <td className="max-wide:w-36">
        <span className="flex items-center justify-end gap-1">
          {code !== null && (
            <CopyButton
              look="ghost"
              text={() => linkOf(window.location.origin, code)}
              label={`Copy link for ${shownName}`}
            >
              Copy
            </CopyButton>
          )}
          {invitation !== null && (
            <Disclosure label={`More actions for ${shownName}`} button={<Ellipsis {...icon} />}>
              {offer('correct', 'Edit details')}
              {mail !== undefined && listed && mail?.state !== 'waiting' && offer('mail', 'Email link')}
              {place === 'invited' && roster.unmatched && offer('match', 'Match to a learner')}
              {open && (code === null ? offer('reinvite', 'Invite again') : offer('replace', 'Replace link'))}
              {open && offer('remove', 'Remove invitation')}
            </Disclosure>
          )}
        </span>
      </td>
    </tr>
  );
}

/**
 * They joined with another email than the invited one. It may be their own, or a classmate may have used their link.
 */
const joinedByAnother = ({ account, email }: Person): boolean => account !== null && account.email !== email;

function Detail({ label, value }: { label: string; value: string }) {
  return (
    <span title={`${label} ${visibleText(value)}`}>
      <span className="sr-only">{label} </span>
      <bdi>{visibleText(value)}</bdi>
    </span>
  );
}

function Address({ person }: { person: Person }) {
  return (
    <>
      <bdi>{visibleText(person.email)}</bdi>
      {joinedByAnother(person) && (
        <span className="block text-12 whitespace-normal wrap-anywhere text-ink-3">
          joined as <bdi>{visibleText(person.account!.email)}</bdi>
        </span>
      )}
      <Mailed person={person} />
    </>
  );
}

function Place({ person: { place, sinceMs } }: { person: Person }) {
  if (place === 'left')
    return (
      <span className="text-ink-3">
        Left the cohort <Moment ms={sinceMs} />
      </span>
    );
  return (
    <Held small>
      Joined <Moment ms={sinceMs} />
    </Held>
  );
}
