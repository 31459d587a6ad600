/** The places on a kata's page that a verdict links to, and their fragments in its address. */

export type PromptPlace = { kind: 'rule'; rule: string } | { kind: 'hint'; hint: number } | { kind: 'step' };

/** Also the id of the place's element. */
export function anchorOf(place: PromptPlace): string {
  if (place.kind === 'step') return 'step';
  return place.kind === 'rule' ? `rule-${place.rule}` : `hint-${place.hint}`;
}

/** `hash` starts with `#`. Null if it names no place. */
export function placeOf(hash: string): PromptPlace | null {
  if (hash === '#step') return { kind: 'step' };
  const [, rule, hint] = /^#(?:rule-([\w-]+)|hint-([1-9]\d?))$/.exec(hash) ?? [];
  if (rule !== undefined) return { kind: 'rule', rule };
  return hint === undefined ? null : { kind: 'hint', hint: Number(hint) };
}
