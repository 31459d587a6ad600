'use client';
/** One invited person: their link while it is open, and afterwards when they joined. */
import { Ellipsis } from 'lucide-react';
import { CopyButton } from '#app/(teach)/cohorts/_forms/copy-button.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { isUnresolved, type Person } from '#contract/roster/person.ts';
import { Disclosure, panelItem } from '#ui/controls/disclosure.tsx';
import { icon } from '#ui/signs/icon.ts';
import { Held } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { LinkChange } from './change-link.tsx';
import { linkOf } from './link-lines.ts';
import { Mailed } from './mailing.tsx';

interface LinkRowProps {
  person: Person;
  /** Whether the cohort has a roster and a platform's class list, and whether its links work. */
  roster: { exists: boolean; hasList: boolean; invites: boolean };
  mayBeMatched: boolean;
  onAsk: (change: LinkChange) => void;
}

function remarkOn({ invitation, listed, onPlatform, link }: Person, roster: LinkRowProps['roster']): string | null {
  if (!listed) return onPlatform ? 'dropped the course' : 'not on the latest list';
  if (link?.kind === 'unlinked') return 'account not linked';
  if (roster.hasList && !onPlatform) return 'not on the platform';
  return invitation === null && roster.exists ? 'not on the roster' : null;
}

export function LinkRow({ person, roster, mayBeMatched, onAsk }: LinkRowProps) {
  const { invitation, name, place, listed, code, studentId, section, mail, onPlatform, link } = person;
  const shownName = visibleText(name);
  // The class list would only give a linked account its row again.
  const isSettled = onPlatform && link?.kind === 'linked' && listed;
  const open = !isSettled && (place === 'invited' || place === 'left' || joinedByAnother(person));
  const remark = remarkOn(person, roster);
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
      <td className={roster.invites ? 'max-wide:w-36' : 'max-wide:w-12'}>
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
          {(invitation !== null || isUnresolved(person)) && (
            <Disclosure label={`More actions for ${shownName}`} button={<Ellipsis {...icon} />}>
              {invitation !== null && offer('correct', 'Edit details')}
              {mail !== undefined && listed && mail?.state !== 'waiting' && offer('mail', 'Email link')}
              {mayBeMatched && offer('match', 'Match to a learner')}
              {isUnresolved(person) && offer('dismiss', 'Not on the platform')}
              {invitation !== null && open && (
                <>
                  {code !== null && offer('replace', 'Replace link')}
                  {place !== 'invited' &&
                    (roster.invites ? offer('reinvite', 'Invite again') : offer('unmatch', 'Undo match'))}
                  {offer('remove', roster.invites ? 'Remove invitation' : 'Remove from the list')}
                </>
              )}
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
  if (place === 'invited') return <span className="text-ink-3">Hasn’t clicked a link</span>;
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
