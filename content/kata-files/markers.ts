/**
 * The invisible comments that tie a prompt's promises, and each hint, to the rules. See docs/develop/adding-content.md.
 */
import { remembered } from '../course/remembered.ts';

export type Marker =
  /** These rules judge the promise. */
  | { kind: 'rules'; rules: string[] }
  /** Breaking it makes the verdict crashed, exhausted or rejected. */
  | { kind: 'refused' }
  /** A person judges it. */
  | { kind: 'reviewed' }
  /** It only describes the world or permits something. */
  | { kind: 'given' };

/** Null if the comment is no marker. */
export function markerOf(comment: string): Marker | null {
  const [, kind, rules] = /^<!--\s*(?:(refused|reviewed|given)\s*|rules:([\w\s-]+))-->$/.exec(comment.trim()) ?? [];
  if (kind === 'refused' || kind === 'reviewed' || kind === 'given') return { kind };
  return rules?.trim() ? { kind: 'rules', rules: rules.trim().split(/\s+/) } : null;
}

export const rulesOf = (marker: Marker | null): string[] => (marker?.kind === 'rules' ? marker.rules : []);

/** It stops at the last end, because each unclosed comment after that would be searched to the text's end. */
export const commentsIn = (markdown: string): string[] =>
  markdown.slice(0, markdown.lastIndexOf('-->') + 3).match(/<!--.*?-->/gs) ?? [];

/** The rules that a text's markers name, each once. */
export const rulesIn = (markdown: string): string[] => [
  ...new Set(commentsIn(markdown).map(markerOf).flatMap(rulesOf)),
];

interface GuidedRule {
  rule: string;
  /** The first hint that names it, counted from 1. */
  hint: number | null;
}

export interface RuleGuide {
  kata: string;
  rules: readonly GuidedRule[];
}

/** The rules that a verdict can link to: those that the prompt states. */
export const guidedRules = ({ prompt, hints }: { prompt: string; hints: readonly string[] }): GuidedRule[] =>
  rulesWith(hints, prompt);

const rulesWith = remembered((hints: readonly string[], prompt: string): GuidedRule[] => {
  const helped = hints.map((hint) => new Set(rulesIn(hint)));
  return rulesIn(prompt).map((rule) => ({ rule, hint: helped.findIndex((rules) => rules.has(rule)) + 1 || null }));
});
