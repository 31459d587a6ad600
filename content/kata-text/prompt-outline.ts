/** Splits a prompt into its title, its short part and the folds of its fine print. Pure. */
import { openingParts } from './opening-parts.ts';
import type { KataText } from './parse-text.ts';
import { cutText, isBlank, type Section, titleText } from './sections.ts';
import { isComment } from './tree.ts';

/** Text directly under the prompt's title or "Fine print" is a section without a heading. */
export interface Outline {
  /** Plain text. Empty if the prompt does not begin with a title. */
  title: string;
  short: Section[];
  folds: Section[];
}

/** Each is rendered by itself, at a fixed cost. Later headings stay inside the last one. */
const sectionsMax = 60;

/** The heading with which a text begins, if it has one `#`. */
export function findTitle({ tree }: KataText): Section['heading'] {
  const first = tree.children.find((node) => !isComment(node));
  return first?.type === 'heading' && first.depth === 1 ? first : null;
}

export function promptOutline(prompt: KataText): Outline {
  const top = findTitle(prompt);
  const isFinePrint = ({ heading }: Pick<Section, 'heading'>): boolean =>
    heading?.depth === 2 && titleText({ heading }) === 'Fine print';
  let depthMax = 2;
  let cuts = 0;
  const sections = cutText(prompt, (heading) => {
    if (isFinePrint({ heading })) depthMax = 3;
    return heading.depth <= depthMax && ++cuts <= sectionsMax;
  });
  const fineFrom = sections.some(isFinePrint) ? sections.findIndex(isFinePrint) : sections.length;
  const shown = (some: readonly Section[]): Section[] =>
    some
      .map((section) => (section.heading === top || isFinePrint(section) ? { ...section, heading: null } : section))
      .filter((section) => section.heading !== null || !isBlank(section));
  return {
    title: titleText({ heading: top }),
    short: shown(sections.slice(0, fineFrom)),
    folds: shown(sections.slice(fineFrom)),
  };
}

/** A fold's heading is its name, and after a colon a few words on what it holds. */
export function foldTitle(fold: Section): { title: string; inside: string } {
  const [title = '', inside = ''] = titleText(fold).split(/: (.*)/);
  return { title, inside };
}

/** An opening.md without its execution, and without its title, because the page has one. Empty if nothing is left. */
export function openingSections(whole: KataText): Section[] {
  const opening = openingParts(whole).text;
  const top = findTitle(opening);
  const section = { ...cutText(opening, (heading) => heading === top).at(-1)!, heading: null };
  return isBlank(section) ? [] : [section];
}

interface GuidedRule {
  rule: string;
  /** The first hint that names it, counted from 1. */
  hint: number | null;
}

export interface RuleGuide {
  kata: string;
  rules: readonly GuidedRule[];
  /** How many hints there are, and each step's. */
  hints: number;
  stepHints: readonly (number | null)[];
}

interface GuidedTexts {
  prompt: Outline;
  hints: readonly Section[];
  steps: readonly { hint: number | null }[];
}

export const ruleGuide = (kata: string, texts: GuidedTexts): RuleGuide => ({
  kata,
  rules: guidedRules(texts),
  hints: texts.hints.length,
  stepHints: texts.steps.map(({ hint }) => hint),
});

/** The rules that a verdict can link to: those that the prompt states. */
export function guidedRules({ prompt, hints }: Omit<GuidedTexts, 'steps'>): GuidedRule[] {
  const stated = new Set([...prompt.short, ...prompt.folds].flatMap(({ rules }) => rules));
  return [...stated].map((rule) => ({ rule, hint: hints.findIndex(({ rules }) => rules.includes(rule)) + 1 || null }));
}
