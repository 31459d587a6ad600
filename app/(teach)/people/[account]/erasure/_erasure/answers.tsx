/** The operator's two answers. Either replaces the page that holds its form. */
import { declineErasureByForm, eraseAccountByForm } from '#server/people/erasure/actions.ts';
import { Field } from '#ui/controls/field.tsx';
import { ActionForm } from '#ui/controls/form.tsx';

export const EraseForm = ({ accountId, fingerprint }: { accountId: string; fingerprint: string }) => (
  <ActionForm action={eraseAccountByForm} act="Erase for good" look="primary" hidden={{ accountId, fingerprint }}>
    <Field
      label="Type their email to confirm"
      hint="You can’t undo this. Note the address, to tell them afterwards."
      name="email"
      // Each try needs a new confirmation, because the counts may have changed.
      data-once
      inputMode="email"
      autoComplete="off"
      autoCapitalize="none"
      spellCheck={false}
      required
    />
  </ActionForm>
);

export const DeclineForm = ({ accountId }: { accountId: string }) => (
  <ActionForm action={declineErasureByForm} act="Decline request" hidden={{ accountId }} typed={['reason']}>
    <Field
      label="Or give a reason to decline"
      hint="They’ll read it in Settings, and can ask again."
      name="reason"
      autoComplete="off"
      required
    />
  </ActionForm>
);
