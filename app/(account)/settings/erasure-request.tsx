'use client';
/** Asks for erasure, shows how the request stands, and withdraws it. */
import { visibleText } from '#content/words/visible-text.ts';
import { askForErasureByForm, withdrawErasureByForm } from '#server/people/erasure/actions.ts';
import { Form } from '#ui/controls/form.tsx';
import { Told } from '#ui/controls/told.tsx';
import { useForm } from '#ui/controls/use-form.ts';
import { Moment } from '#ui/time/moment.tsx';
import { ProofField } from './proof-field.tsx';

interface ErasureRequestProps {
  request: { askedAt: Date; declinedAt: Date | null; reason: string | null } | null;
  /** Why they cannot ask. */
  obstacle: string | null;
}

export function ErasureRequest({ request, obstacle }: ErasureRequestProps) {
  const asking = useForm(askForErasureByForm);
  const withdrawing = useForm(withdrawErasureByForm);
  if (request?.declinedAt === null)
    return (
      <Form form={withdrawing} act="Withdraw request">
        {asking.state.kind === 'done' && <Told outcome={asking.state} />}
        <p className="note note-ochre">
          <span>
            Your request (<Moment ms={request.askedAt.getTime()} />) is waiting for an operator. Once they agree, you’ll
            be signed out for good, so download your data now.
          </span>
        </p>
      </Form>
    );
  return (
    <>
      {request === null && withdrawing.state.kind === 'done' && <Told outcome={withdrawing.state} />}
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
        <details className="w-full" open={asking.state.kind === 'refused'}>
          <summary className="cursor-pointer py-1 text-ink">Request erasure</summary>
          {/* A browser that comes back to this id opens the details. */}
          <Form id="erasure" form={asking} act="Send request" typed={['current']} className="mt-3 max-w-96">
            <ProofField back="/settings#erasure" />
          </Form>
        </details>
      )}
    </>
  );
}
