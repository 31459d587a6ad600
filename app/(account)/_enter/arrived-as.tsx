/** Whom the provider has identified. */
import { visibleText } from '#content/words/visible-text.ts';
import { signOnPath } from '#contract/account/sign-on-path.ts';
import type { Arrival } from '#server/people/sign-on/cookies.ts';

export function ArrivedAs({ arrival: { person, purpose, to, reset } }: { arrival: Arrival }) {
  return (
    <p className="wrap-anywhere text-ink-2">
      You signed on as <bdi className="font-medium text-ink">{visibleText(person.name)}</bdi>
      {person.email && `, ${person.email}`}.{' '}
      <a href={signOnPath(purpose === 'link' ? 'link' : 'switch', to, reset)} className="whitespace-nowrap">
        Not you?
      </a>
    </p>
  );
}
