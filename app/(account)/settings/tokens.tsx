'use client';
/** Lists the account's personal tokens, and shows a new one once. */
import { useEffect, useRef, useState } from 'react';
import type { Scope } from '#contract/api/token.ts';
import type { FormDone } from '#contract/site/form-state.ts';
import { revokeTokenByForm } from '#server/people/token/actions.ts';
import type { OwnToken } from '#server/people/token/tokens.ts';
import { copyText } from '#ui/browser/copy-text.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Told } from '#ui/controls/told.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { formAnchor, scopeWords, TokenForm } from './token-form.tsx';

type Shown = { kind: 'list' | 'form' | 'left' } | FormDone;

export function Tokens({ tokens, scopes }: { tokens: readonly OwnToken[]; scopes: readonly Scope[] }) {
  const [shown, setShown] = useState<Shown>({ kind: 'list' });
  const opener = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // The user is back from their provider.
    if (shown.kind === 'list' && window.location.hash === `#${formAnchor}`) opener.current?.click();
    if (shown.kind === 'left') opener.current?.focus();
  }, [shown]);
  return (
    <div className="flex flex-col gap-3">
      <p className="text-ink-2">
        A token lets you submit practice from your own editor,{scopes.includes('push') && ' push katas,'} or read
        results through <Link href="/help/api">the API</Link>.
      </p>
      {tokens.length > 0 && (
        <ul className="lines">
          {tokens.map((token) => (
            <TokenLine key={token.id} token={token} onRevoked={(message) => setShown({ kind: 'done', message })} />
          ))}
        </ul>
      )}
      {shown.kind === 'done' && <Told outcome={shown} />}
      {shown.kind === 'done' && shown.token && <NewToken token={shown.token} />}
      <div id={formAnchor}>
        {shown.kind === 'form' ? (
          <TokenForm scopes={scopes} onDone={setShown} onLeave={() => setShown({ kind: 'left' })} />
        ) : (
          <Button ref={opener} onClick={() => setShown({ kind: 'form' })}>
            New token
          </Button>
        )}
      </div>
    </div>
  );
}

function TokenLine({ token, onRevoked }: { token: OwnToken; onRevoked: (message: string) => void }) {
  const { id, name, scope, expiresAt, expired, usedAt } = token;
  return (
    <li>
      <span className="min-w-0 flex-1">
        <span className="block truncate font-medium">
          <bdi>{name}</bdi>
        </span>
        <span className="block text-12 text-ink-2">
          {scopeWords[scope].label} · {expired ? <b className="text-shu">expired</b> : 'expires'}{' '}
          <Moment ms={expiresAt.getTime()} /> · {usedAt ? 'last used ' : 'never used'}
          {usedAt && <Moment ms={usedAt.getTime()} />}
        </span>
      </span>
      <AskFirst
        label="Revoke"
        name={`Revoke ${name}`}
        question="Revoke this token?"
        yes="Revoke"
        action={revokeTokenByForm}
        fields={{ id }}
        onDone={onRevoked}
      >
        <p>
          Any program that uses “<bdi>{name}</bdi>” will lose access immediately.
        </p>
      </AskFirst>
    </li>
  );
}

function NewToken({ token }: { token: string }) {
  const [label, setLabel] = useState('Copy token');
  const copy = async () => setLabel((await copyText(token)) ? 'Copied' : 'Not copied');
  return (
    <div className="flex items-center gap-3 rounded-1 bg-sunken px-3 py-2">
      <span className="min-w-0 flex-1 font-mono text-13 break-all select-all" translate="no">
        {token}
      </span>
      <Button look="primary" onClick={() => void copy()}>
        <span aria-live="polite">{label}</span>
      </Button>
    </div>
  );
}
