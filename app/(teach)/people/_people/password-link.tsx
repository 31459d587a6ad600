'use client';
/** Creates a password link for an account, shows it once, and copies it. */
import { Copy } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { startTransition, useState } from 'react';
import { dayMs } from '#contract/time-units.ts';
import { makePasswordLinkByForm } from '#server/people/account/people-actions.ts';
import { copyText } from '#ui/browser/copy-text.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { smallIcon } from '#ui/signs/icon.ts';

/**
 * "today at 18:40", "tomorrow at 18:40" for the next two days; the date after. Time zone: the given one, or the
 * machine's.
 */
export function untilLabel(at: Date, now: Date, timeZone?: string): string {
  const format = (date: Date, options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat('en-GB', { ...options, timeZone }).format(date);
  const dayOf = (date: Date) => Date.parse(`${new Intl.DateTimeFormat('en-CA', { timeZone }).format(date)}T00:00Z`);
  const time = format(at, { hour: '2-digit', minute: '2-digit' });
  const days = (dayOf(at) - dayOf(now)) / dayMs;
  if (days === 0) return `today at ${time}`;
  if (days === 1) return `tomorrow at ${time}`;
  return `${format(at, { day: 'numeric', month: 'short' })} at ${time}`;
}

export type PasswordLink = ReturnType<typeof usePasswordLink>;

export function usePasswordLink(accountId: string) {
  const router = useRouter();
  const [copied, setCopied] = useState<'yes' | 'refused' | null>(null);
  const { state, send, pending } = useForm(makePasswordLinkByForm, () => router.refresh());
  const data = new FormData();
  data.set('accountId', accountId);
  const made = state.kind === 'done' && state.link ? state.link : null;
  const address = made && new URL(made.path, window.location.href).href;
  const copy = async () => setCopied((await copyText(address!)) ? 'yes' : 'refused');
  const press = () => (made ? void copy() : startTransition(() => send(data)));
  return { state, pending, address, expiresAtMs: made?.expiresAtMs ?? 0, copied, press };
}

/** The same button makes the link and then copies it, so that the focus stays. */
export function PasswordLinkButton({ link, name }: { link: PasswordLink; name: string }) {
  const { address, pending, press } = link;
  return (
    <button
      type="button"
      className={buttonClass({ look: address ? 'plain' : 'ghost' }, address ? '' : 'max-wide:-mr-3')}
      aria-label={address ? `Copy link for ${name}` : undefined}
      aria-disabled={pending}
      onClick={press}
    >
      {address ? (
        <>
          <Copy {...smallIcon} /> Copy link
        </>
      ) : (
        <span>
          New <span className="max-wide:hidden">password </span>link
          <span className="sr-only"> for {name}</span>
        </span>
      )}
    </button>
  );
}

export function MadeLink({ link: { state, address, expiresAtMs, copied } }: { link: PasswordLink }) {
  if (state.kind === 'idle') return null;
  return (
    <tr>
      <td colSpan={6} className="bg-sunken">
        <div role="status" className="px-3 py-2 wrap-anywhere">
          {address === null ? (
            <span className="text-shu">{state.message}</span>
          ) : (
            <>
              <span className="mr-2 font-mono select-all" translate="no">
                {address}
              </span>{' '}
              <span className="text-ink-3">
                {copied === 'yes' && <b className="text-held">Copied. </b>}
                {copied === 'refused' && 'Your browser blocked copying. Copy the link manually. '}
                Works once and expires {untilLabel(new Date(expiresAtMs), new Date())}. The old password still works.
              </span>
            </>
          )}
        </div>
      </td>
    </tr>
  );
}
