'use client';
/** Leads to the start form from elsewhere on its page. */
import type { ComponentProps } from 'react';

export const choicesId = 'choices';

/** Older browsers do not open the fold around a link's target. */
export const ChoicesLink = (props: Pick<ComponentProps<'a'>, 'className' | 'children'>) => (
  <a
    href={`#${choicesId}`}
    onClick={() => document.getElementById(choicesId)?.closest('details')?.setAttribute('open', '')}
    {...props}
  />
);

/** Starts practice if that is the chosen mode. A clock starts only from its own button, so this merely points at it. */
export function leadToStart(): void {
  const panel = document.getElementById('start');
  const button = panel?.querySelector<HTMLElement>('form:has([value=practice]:checked) [type=submit]');
  if (button) button.click();
  else panel?.focus();
}
