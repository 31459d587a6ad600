/** The places on a kata's page that a verdict links to, and their fragments in its address. */

export type PromptPlace =
  | { kind: 'rule'; rule: string }
  | { kind: 'hint'; hint: number }
  /** The step being written, or an earlier one, counted from 1. */
  | { kind: 'step'; step?: number };

/** Also the id of the place's element. */
export function anchorOf(place: PromptPlace): string {
  if (place.kind === 'step') return place.step === undefined ? 'step' : `step-${place.step}`;
  return place.kind === 'rule' ? `rule-${place.rule}` : `hint-${place.hint}`;
}

/** `hash` starts with `#`. Null if it names no place. */
export function placeOf(hash: string): PromptPlace | null {
  if (hash === '#step') return { kind: 'step' };
  const [, rule, hint, step] = /^#(?:rule-([\w-]+)|hint-([1-9]\d?)|step-([1-9]\d?))$/.exec(hash) ?? [];
  if (rule !== undefined) return { kind: 'rule', rule };
  if (step !== undefined) return { kind: 'step', step: Number(step) };
  return hint === undefined ? null : { kind: 'hint', hint: Number(hint) };
}
