'use client';
/**
 * An operator's actions on an account. Each names the person and the consequences, so that it never hits the wrong
 * account.
 */
import { useRouter } from 'next/navigation';
import { visibleText } from '#content/words/visible-text.ts';
import {
  dismissOperatorByForm,
  makeOperatorByForm,
  removeAccount,
  restoreAccountByForm,
} from '#server/people/account/people-actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Form } from '#ui/controls/form.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { Moment } from '#ui/time/moment.tsx';
import type { ListedAccount } from './listed-account.ts';

const changes = {
  'make-operator': {
    action: makeOperatorByForm,
    act: 'Grant operator access',
    follows: 'Operators have the same access as you: they manage every account, cohort and publication.',
  },
  'dismiss-operator': {
    action: dismissOperatorByForm,
    act: 'Revoke operator access',
    follows: 'They keep their account and the cohorts they teach, but can no longer manage the site.',
  },
  remove: {
    action: removeAccount,
    act: 'Remove account',
    follows:
      'Removing the account immediately signs them out everywhere. Their submitted work is kept, but gradebooks leave them out until you restore the account. Drafts of written work outside an attempt are deleted, and their records are withdrawn. You can restore or erase the account later.',
  },
  restore: {
    action: restoreAccountByForm,
    act: 'Restore account',
    follows:
      'They’ll be able to sign in with their old password and see their submitted work. Their records stay withdrawn, but they can create new ones.',
  },
} as const;

type Change = keyof typeof changes;

function changesFor({ removedMs, demo, operator }: ListedAccount): Change[] {
  if (removedMs !== null) return ['restore'];
  if (demo) return ['remove'];
  return [operator ? 'dismiss-operator' : 'make-operator', 'remove'];
}

export function ManageAccount({ account, onClose }: { account: ListedAccount; onClose: () => void }) {
  const { id, name, email, role, sinceMs, removedMs } = account;
  return (
    <Dialog title={<bdi>{visibleText(name)}</bdi>} onClose={onClose} className="w-[32rem] text-14">
      <p className="mt-1 wrap-anywhere text-ink-2">
        <bdi>{email}</bdi>
        <br />
        {role}, joined <Moment ms={sinceMs} />
        {removedMs !== null && (
          <>
            , removed <Moment ms={removedMs} />
          </>
        )}
      </p>
      {changesFor(account).map((change) => (
        <ChangeForm key={change} change={change} accountId={id} onClose={onClose} />
      ))}
      <p className="mt-4 border-t border-line pt-4">
        <Button data-first-focus look="ghost" className="-ml-3" onClick={onClose}>
          Cancel
        </Button>
      </p>
    </Dialog>
  );
}

function ChangeForm({ change, accountId, onClose }: { change: Change; accountId: string; onClose: () => void }) {
  const { action, act, follows } = changes[change];
  const router = useRouter();
  const form = useForm(action, () => {
    onClose();
    router.refresh();
  });
  return (
    <Form form={form} act={act} hidden={{ accountId }} className="mt-4 border-t border-line pt-4">
      <p className="text-13 text-ink-2">{follows}</p>
    </Form>
  );
}
