/** All that the site reads of a kata besides its definition, but never a suite, solution or mutant. Server only. */
import type { Description } from '#contract/folder/description.ts';
import { allStages } from '#contract/folder/stages.ts';
import type { Language } from '#contract/language/languages.ts';
import { spellCodeSpans, translate, type Vocabulary } from '#contract/language/vocabulary.ts';
import { goalPrefix } from '#contract/verdict/stages.ts';
import type { Opening } from '../opening/opening.ts';
import { visibleText, visibleTitle } from '../words/visible-text.ts';
import { folderCode, folderPrompt, folderRules, type OwnStarter, withoutTitle } from './folder-texts.ts';
import {
  folderOf,
  oncePerKata,
  readKataTexts,
  readOpening,
  readOpeningText,
  readSteps,
  type KataTexts,
} from './read-kata.ts';
import { readRules, type RuleWords } from './read-rules.ts';
import { readStages, type StageNames } from './read-stages.ts';
import { readFolderVocabulary, readVocabulary } from './read-vocabulary.ts';
import type { LessonStep } from './steps.ts';

export type { KataTexts, LessonStep, RuleWords, StageNames };

type Use = 'texts' | 'verdicts';

export interface Material {
  texts: KataTexts;
  /** Null if it has no opening with pictures. */
  opening: Opening | null;
  /** A folder's opening.md, without its title. Empty if it has none. */
  openingText: string;
  /** Worst first, in the suite's own words. */
  rules: readonly RuleWords[];
  /** In the order in which a learner builds them. `stagesIn` makes their titles plain text. */
  stages: StageNames;
  /** Each stage's, in order. Empty if the kata has none. */
  steps: readonly LessonStep[];
  vocabulary(language: Language, use: Use): Vocabulary;
}

/** Throws for a slug outside the catalogue. */
export const readShippedMaterial = oncePerKata(async (slug): Promise<Material> => {
  const [texts, opening, openingText, rules, stages, steps] = await Promise.all([
    readKataTexts(slug),
    readOpening(slug),
    readOpeningText(slug),
    readRules(),
    readStages(),
    readSteps(slug),
  ]);
  const vocabulary = onceEach((language, use) => readVocabulary(folderOf(slug), language, use));
  return { texts, opening, openingText, rules: rules[slug] ?? [], stages: stages.get(slug) ?? [], steps, vocabulary };
});

interface Written {
  description: Description;
  prompt: string;
  hints: string[];
  starters?: readonly OwnStarter[];
  opening?: string;
  steps?: readonly LessonStep[];
}

/** For a folder that is not in the catalogue. Its texts lose the characters that could hide or reorder words. */
export const folderMaterial = ({
  description,
  prompt,
  hints,
  starters,
  opening = '',
  steps = [],
}: Written): Material => ({
  texts: {
    // An escape left open would swallow our fine print, so the author's part is cleaned first. kata.json allows none.
    prompt: visibleText(folderPrompt(description, visibleText(prompt))),
    hints: hints.map(visibleText),
    ...folderCode(description, starters),
  },
  opening: null,
  openingText: visibleText(withoutTitle(opening)),
  rules: folderRules(description).map((rule) => ({ ...reworded(rule, visibleTitle), isAuthored: true })),
  stages: allStages(description).map(({ id, title }) => ({ id, title: visibleTitle(title) })),
  steps: steps.map((step) => stepReworded(step, visibleText)),
  vocabulary: onceEach((language, use) => readFolderVocabulary(description, language, use)),
});

/** A vocabulary comes from up to three tables on disk. */
function onceEach(read: Material['vocabulary']): Material['vocabulary'] {
  const known = new Map<string, Vocabulary>();
  return (language, use) => {
    const key = `${language} ${use}`;
    if (!known.has(key)) known.set(key, read(language, use));
    return known.get(key)!;
  };
}

export type Worded = Pick<KataTexts, 'prompt' | 'hints'> & Pick<Material, 'steps'>;
const worded = new WeakMap<Vocabulary, Worded>();

/** The prompt, the hints and the steps in one language's words. */
export function textsIn(language: Language, material: Material): Worded {
  const vocabulary = material.vocabulary(language, 'texts');
  const { prompt, hints } = material.texts;
  const say = (text: string): string => translate(text, vocabulary);
  if (!worded.has(vocabulary)) {
    const steps = material.steps.map((step) => stepReworded(step, say));
    worded.set(vocabulary, { prompt: say(prompt), hints: hints.map(say), steps });
  }
  return worded.get(vocabulary)!;
}

const stepReworded = (step: LessonStep, say: (text: string) => string): LessonStep => ({
  ...step,
  title: say(step.title),
  text: say(step.text),
});

const reworded = (rule: RuleWords, say: (text: string) => string): RuleWords => ({
  ...rule,
  title: say(rule.title),
  headline: rule.headline && say(rule.headline),
  explanation: say(rule.explanation),
  source: say(rule.source),
});

/** Undefined if the kata has no such rule. Without a `language`, the rule keeps the suite's own words. */
export function findRule(material: Material | undefined, id: string, language?: Language): RuleWords | undefined {
  const rule = material?.rules.find((one) => one.id === id);
  if (!material || !rule || !language) return rule;
  const spell = 'isAuthored' in rule ? spellCodeSpans : translate;
  return reworded(rule, (text) => spell(text, material.vocabulary(language, 'verdicts')));
}

/** With titles in plain text. Without a `language`, they keep the suite's own names. */
export const stagesIn = (material: Material, language?: Language): StageNames =>
  material.stages.map(({ id, title }) => {
    // A goal's title is its author's.
    const spell = id.startsWith(goalPrefix) ? spellCodeSpans : translate;
    const spelt = language ? spell(title, material.vocabulary(language, 'verdicts')) : title;
    return { id, title: spelt.replaceAll('`', '') };
  });
