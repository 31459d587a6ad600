'use client';
/** Joins as the signed-in user, who may not be the invited person. */
import { useActionState } from 'react';
import { idle } from '#contract/site/form-state.ts';
import { joinByLink } from '#server/cohorts/roster/join-actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { TermsField } from '#ui/sharing/terms-field.tsx';
import { signOut } from '#ui/shell/auth-client.ts';

interface Person {
  name: string;
  email: string;
}

/**
 * `invited`: the link's addressee. `signedIn` may be the same person with another email, or someone who was passed the
 * link.
 */
export function JoinAs({ code, signedIn, invited }: { code: string; signedIn: Person; invited: Person }) {
  const [state, send, pending] = useActionState(joinByLink, idle);
  return (
    <>
      <h2>Join with your account</h2>
      <p className="wrap-anywhere">
        You’re signed in as{' '}
        <b>
          <bdi>{signedIn.name}</bdi>
        </b>
        , <bdi>{signedIn.email}</bdi>.
      </p>
      {signedIn.email !== invited.email && (
        <p className="note note-ochre wrap-anywhere">
          <span>
            This link belongs to <bdi>{invited.name}</bdi>, <bdi>{invited.email}</bdi>. It works once, so use it only if
            that’s you.
          </span>
        </p>
      )}
      <form action={send} className="flex flex-col gap-2">
        <input type="hidden" name="token" value={code} />
        <TermsField />
        {state.kind === 'refused' && (
          <p role="alert" className="note note-ochre">
            {state.message}
          </p>
        )}
        <Button type="submit" look="primary" size="big" aria-disabled={pending}>
          {pending ? 'Joining' : 'Join cohort'}
        </Button>
        <Button look="ghost" onClick={() => void signOut(`/invited/${code}`)}>
          Sign in as someone else
        </Button>
      </form>
    </>
  );
}
