/** The claim above an answer that is only read. */
import { chosenFor, type Claims } from '#content/katas/outage-postmortem/claims.ts';
import type { Question } from '#content/katas/outage-postmortem/questions.ts';

export function ClaimMade({ question, claims }: { question: Question; claims: Claims | undefined }) {
  const chosen = chosenFor(question, claims);
  if (chosen.length === 0) return null;
  // Some concepts' names contain commas.
  return (
    <p className="mb-2 text-13 text-ink-2">
      {question.claim}: <b className="text-ink">{chosen.map(({ name }) => name).join('; ')}.</b> {chosen[0]!.fact}
    </p>
  );
}
