'use client';
/** The part of a form in which the user proves again who they are (account/proof.ts). */
import { createContext, use, type ReactNode } from 'react';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import type { WaysIn } from '#server/people/account/proof.ts';
import { PasswordField } from '#ui/controls/field.tsx';
import { Refusal } from '#ui/controls/refusal.tsx';
import { RefusedFields } from '#ui/controls/use-form.ts';
import { Held } from '#ui/signs/status.tsx';

const Ways = createContext<WaysIn>({ password: 'set', provider: null });

export function WithWaysIn({ ways, children }: { ways: WaysIn; children: ReactNode }) {
  return <Ways value={ways}>{children}</Ways>;
}

export const useWaysIn = (): WaysIn => use(Ways);

/** `back` is where the provider sends the user afterwards. */
export function ProofField({ back }: { back: string }) {
  const refusal = use(RefusedFields)['current']?.refusal;
  const { password, provider, platform } = useWaysIn();
  // A refusal means that the proof has run out since the page loaded.
  if ((provider ?? platform)?.proved && refusal === undefined)
    return (
      <p className="text-13">
        <Held small>You’ve confirmed that it’s you</Held>
      </p>
    );
  return (
    <div className="flex flex-col gap-2">
      {password === 'set' ? (
        <PasswordField label="Current password" name="current" autoComplete="current-password" required />
      ) : (
        <Refusal message={refusal ?? null} />
      )}
      {platform && <p className="text-13">First open a link in your course again, to confirm that it’s you.</p>}
      {provider && (
        <p className="text-13">
          {password === 'set' ? 'Or ' : 'First '}
          <a href={signOnPath('prove', back)}>confirm with {provider.name}</a> that it’s you.
        </p>
      )}
    </div>
  );
}
