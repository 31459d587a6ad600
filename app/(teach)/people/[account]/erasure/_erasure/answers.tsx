'use client';
/** The operator's two answers. Either replaces the page that holds its form. */
import { useActionState } from 'react';
import { Refusal } from '#app/(account)/_enter/refusal.tsx';
import { idle } from '#contract/site/form-state.ts';
import { declineErasureByForm, eraseAccountByForm } from '#server/people/erasure/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Field } from '#ui/controls/field.tsx';

export function EraseForm({ accountId, fingerprint }: { accountId: string; fingerprint: string }) {
  const [state, send, pending] = useActionState(eraseAccountByForm, idle);
  return (
    <form action={send} className="flex flex-col gap-3">
      <input type="hidden" name="accountId" value={accountId} />
      <input type="hidden" name="fingerprint" value={fingerprint} />
      <Field
        label="Type their email to confirm"
        hint="You can’t undo this. Note the address, to tell them afterwards."
        name="email"
        inputMode="email"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <Refusal message={state.kind === 'refused' ? state.message : null} />
      <Button type="submit" look="primary" className="self-start" aria-disabled={pending}>
        Erase for good
      </Button>
    </form>
  );
}

export function DeclineForm({ accountId }: { accountId: string }) {
  const [state, send, pending] = useActionState(declineErasureByForm, idle);
  const refused = state.kind === 'refused' ? state : null;
  return (
    <form action={send} className="flex flex-col gap-3">
      <input type="hidden" name="accountId" value={accountId} />
      <Field
        label="Or give a reason to decline"
        hint="They’ll read it in Settings, and can ask again."
        name="reason"
        autoComplete="off"
        defaultValue={refused?.values['reason']}
        required
      />
      <Refusal message={refused?.message ?? null} />
      <Button type="submit" className="self-start" aria-disabled={pending}>
        Decline request
      </Button>
    </form>
  );
}
