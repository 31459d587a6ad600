'use client';
/** Asks for erasure, shows how the request stands, and withdraws it. */
import { useActionState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { type FormState, idle } from '#contract/site/form-state.ts';
import { askForErasureByForm, withdrawErasureByForm } from '#server/people/erasure/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Told } from '#ui/controls/told.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { Refusal } from '../_enter/refusal.tsx';
import { ProofField } from './proof-field.tsx';

interface ErasureRequestProps {
  request: { askedAt: Date; declinedAt: Date | null; reason: string | null } | null;
  /** Why they cannot ask. */
  obstacle: string | null;
}

const formRefusal = (state: FormState) => (state.kind === 'refused' && !state.field ? state.message : null);

export function ErasureRequest({ request, obstacle }: ErasureRequestProps) {
  const [asked, ask, asking] = useActionState(askForErasureByForm, idle);
  const [withdrawn, withdraw, withdrawing] = useActionState(withdrawErasureByForm, idle);
  if (request?.declinedAt === null)
    return (
      <form action={withdraw} className="flex flex-col items-start gap-3">
        {asked.kind === 'done' && <Told outcome={asked} />}
        <p className="note note-ochre">
          <span>
            Your request (<Moment ms={request.askedAt.getTime()} />) is waiting for an operator. Once they agree, you’ll
            be signed out for good, so download your data now.
          </span>
        </p>
        <Refusal message={formRefusal(withdrawn)} />
        <Button type="submit" aria-disabled={withdrawing}>
          Withdraw request
        </Button>
      </form>
    );
  return (
    <>
      {request === null && withdrawn.kind === 'done' && <Told outcome={withdrawn} />}
      {request && (
        <p className="note">
          <span className="min-w-0 wrap-anywhere">
            An operator declined your request (<Moment ms={request.declinedAt.getTime()} />
            ): <bdi>{visibleText(request.reason ?? '')}</bdi>
          </span>
        </p>
      )}
      {obstacle ? (
        <p className="note">{obstacle}</p>
      ) : (
        <details className="w-full" open={asked.kind === 'refused'}>
          <summary className="cursor-pointer py-1 text-ink">Request erasure</summary>
          {/* A browser that comes back to this id opens the details. */}
          <form id="erasure" action={ask} className="mt-3 flex max-w-96 flex-col gap-4">
            <Refusal message={formRefusal(asked)} />
            <ProofField
              back="/settings#erasure"
              refusal={asked.kind === 'refused' && asked.field ? asked.message : undefined}
            />
            <Button type="submit" className="self-start" aria-disabled={asking}>
              Send request
            </Button>
          </form>
        </details>
      )}
    </>
  );
}
