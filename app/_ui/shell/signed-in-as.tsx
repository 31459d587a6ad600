import { visibleText } from '#content/words/visible-text.ts';

export const SignedInAs = ({ actor }: { actor: { name: string; email: string } }) => (
  <p className="wrap-anywhere">
    You’re signed in as <bdi className="font-medium">{visibleText(actor.name)}</bdi>, <bdi>{actor.email}</bdi>.
  </p>
);
