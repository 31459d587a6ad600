'use client';
/** One row of the people table, followed by the password link once there is one. */
import { useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { ListedAccount } from './listed-account.ts';
import { ManageAccount } from './manage-account.tsx';
import { MadeLink, PasswordLinkButton, usePasswordLink } from './password-link.tsx';
import { erasureHref } from './view.ts';

export function AccountLine({ account }: { account: ListedAccount }) {
  const { id, email, submissions, sinceMs, removedMs, own, demo } = account;
  const name = visibleText(account.name);
  const [managing, setManaging] = useState(false);
  const link = usePasswordLink(id);
  const role = removedMs !== null ? 'Removed' : demo ? `${account.role}, demo` : account.role;
  return (
    <>
      <tr className={removedMs === null ? undefined : 'text-ink-3'}>
        <th scope="row" className="max-w-72 truncate max-wide:w-full max-wide:max-w-0 max-wide:py-2">
          <bdi className="font-medium">{name}</bdi>
          <span className="block truncate text-12 text-ink-3 wide:hidden">
            <bdi>{email}</bdi>
            <br />
            {role}
            <span className="block">
              <PasswordState account={account} />
            </span>
          </span>
        </th>
        <td className="max-w-80 truncate text-ink-2 max-wide:hidden">
          <bdi>{email}</bdi>
        </td>
        <td className="whitespace-nowrap text-ink-2 max-wide:hidden">{role}</td>
        <td className="num text-ink-2 max-wide:hidden">{submissions.toLocaleString('en-GB')}</td>
        <td className="num text-ink-2 max-wide:hidden">
          <Moment ms={sinceMs} />
        </td>
        <td>
          <div className="flex items-center justify-end max-wide:flex-col max-wide:items-end max-wide:py-1">
            <span className="mr-2 text-12 whitespace-nowrap max-wide:hidden">
              <PasswordState account={account} />
            </span>
            {own && <span className="text-ink-3">You</span>}
            {!own && !demo && removedMs === null && <PasswordLinkButton link={link} name={name} />}
            {!demo && removedMs !== null && (
              <Link
                href={erasureHref(id)}
                className={buttonClass({ look: 'ghost' }, 'max-wide:-mr-3')}
                aria-label={`Erase ${name}`}
              >
                Erase
              </Link>
            )}
            {!own && (
              <button
                type="button"
                className={buttonClass({ look: 'ghost' }, '-mr-3')}
                aria-label={`${removedMs === null ? 'Manage' : 'Restore'} ${name}`}
                aria-haspopup="dialog"
                onClick={() => setManaging(true)}
              >
                {removedMs === null ? 'Manage' : 'Restore'}
              </button>
            )}
          </div>
          {managing && <ManageAccount account={account} onClose={() => setManaging(false)} />}
        </td>
      </tr>
      <MadeLink link={link} />
    </>
  );
}

function PasswordState({ account: { askedMs, linkMadeMs } }: { account: ListedAccount }) {
  if (linkMadeMs !== null && linkMadeMs >= (askedMs ?? 0))
    return (
      <span className="text-ink-3">
        link created <Moment ms={linkMadeMs} />
      </span>
    );
  return (
    askedMs !== null && (
      <b className="text-ochre">
        requested <Moment ms={askedMs} />
      </b>
    )
  );
}
