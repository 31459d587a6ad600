/** All that the site reads of a kata besides its definition, but never a suite, solution or mutant. Server only. */
import type { PictureList } from '#contract/folder/pictures.ts';
import { allStages } from '#contract/folder/stages.ts';
import type { Language } from '#contract/language/languages.ts';
import { spellCodeSpans, translate, type Vocabulary } from '#contract/language/vocabulary.ts';
import { goalPrefix } from '#contract/verdict/stages.ts';
import type { Setting } from '../kata-text/page-html.ts';
import type { KataText } from '../kata-text/parse-text.ts';
import { parsedText } from '../kata-text/parsed-text.ts';
import { openingSections } from '../kata-text/prompt-outline.ts';
import { type Section, sectionSource } from '../kata-text/sections.ts';
import type { LessonStep } from '../kata-text/steps.ts';
import type { Opening, OpeningExample } from '../opening/opening.ts';
import { visibleText, visibleTitle } from '../words/visible-text.ts';
import { findDescription } from './find-description.ts';
import { folderCode, folderPrompt, folderRules, type OwnStarter } from './folder-texts.ts';
import {
  folderOf,
  oncePerKata,
  readExample,
  readKataTexts,
  readOpening,
  readHints,
  readMarkdown,
  readOurFiles,
  readSteps,
  type KataTexts,
} from './read-kata.ts';
import { readRules, type RuleWords } from './read-rules.ts';
import { readStages, type StageNames } from './read-stages.ts';
import { readFinePrintPhrases, readFolderVocabulary, readVocabulary } from './read-vocabulary.ts';
import { type AuthorsTexts, plainSetting, wordAuthorsTexts, type Worded, wordOurTexts } from './worded.ts';

export type { KataTexts, LessonStep, RuleWords, StageNames, Worded };

type Use = 'texts' | 'verdicts';

export interface Material {
  texts: KataTexts;
  /** A hand-built kata's. */
  opening: Opening | null;
  /** The execution in its opening. It shows the protocol, so it must never reach an exam or an attempt from memory. */
  example: OpeningExample | null;
  /** A folder's opening.md, without its title. Empty if it has none. */
  openingText: readonly Section[];
  pictures: Setting['pictures'];
  /** Worst first, in the suite's own words. */
  rules: readonly RuleWords[];
  /** In the order in which a learner builds them. `stagesIn` makes their titles plain text. */
  stages: StageNames;
  /** Each stage's, in order. Empty if the kata has none. */
  steps: readonly LessonStep[];
  vocabulary(language: Language, use: Use): Vocabulary;
  /** The prompt, the hints and the steps in one language's words. */
  textsIn(language: Language): Worded;
}

/** Throws for a slug outside the catalogue. */
export const readShippedMaterial = oncePerKata(async (slug): Promise<Material> => {
  const [texts, opening, example, rules, stages, steps] = await Promise.all([
    readKataTexts(slug),
    readOpening(slug),
    readExample(slug),
    readRules(),
    readStages(),
    readSteps(slug),
  ]);
  const vocabulary = onceEach((language: Language, use: Use) => readVocabulary(folderOf(slug), language, use));
  const shared = {
    texts,
    opening,
    example,
    rules: rules[slug] ?? [],
    stages: stages.get(slug) ?? [],
    steps,
    vocabulary,
  };
  const description = findDescription(slug);
  if (description) {
    const files = await readMarkdown(slug);
    const written = {
      description,
      prompt: parsedText(files, 'prompt.md'),
      opening: parsedText(files, 'opening.md'),
      hints: await readHints(slug),
      steps,
    };
    return { ...shared, ...authorsTexts(written) };
  }
  const files = await readOurFiles(slug);
  const textsIn = onceEach((language: Language) => wordOurTexts(files, vocabulary(language, 'texts')));
  return { ...shared, openingText: [], pictures: plainSetting.pictures, textsIn };
});

interface Written extends AuthorsTexts {
  opening: KataText;
  starters?: readonly OwnStarter[];
}

const authorsTexts = (written: Written): Pick<Material, 'openingText' | 'pictures' | 'textsIn'> => ({
  openingText: openingSections(written.opening),
  pictures: plainSetting.pictures,
  textsIn: onceEach((language: Language) => {
    const spelling = readFolderVocabulary(written.description, language, 'texts');
    return wordAuthorsTexts(written, spelling, readFinePrintPhrases(language));
  }),
});

/** A material has no pictures by itself, because only the site knows where they are. */
export const withPictures = (material: Material, kata: string, list: PictureList): Material => ({
  ...material,
  pictures: { kata, list },
  textsIn: (language) => ({ ...material.textsIn(language), pictures: { kata, list } }),
});

/** For a folder that is not in the catalogue. */
export function folderMaterial(written: Written): Material {
  const { description, prompt, hints, starters, steps } = written;
  return {
    ...authorsTexts(written),
    texts: {
      // Attempts store a hash of this string, so it keeps the filter that it had when they began.
      prompt: visibleText(folderPrompt(description, visibleText(prompt.source))),
      hints: hints.map(sectionSource),
      ...folderCode(description, starters),
    },
    opening: null,
    example: null,
    rules: folderRules(description).map((rule) => ({ ...reworded(rule, visibleTitle), isAuthored: true })),
    stages: allStages(description).map(({ id, title }) => ({ id, title: visibleTitle(title) })),
    steps,
    vocabulary: onceEach((language: Language, use: Use) => readFolderVocabulary(description, language, use)),
  };
}

/** A vocabulary comes from up to three tables on disk, and a language's texts from the parser. */
function onceEach<Keys extends string[], Made>(make: (...keys: Keys) => Made): (...keys: Keys) => Made {
  const known = new Map<string, Made>();
  return (...keys) => {
    const key = keys.join(' ');
    if (!known.has(key)) known.set(key, make(...keys));
    return known.get(key)!;
  };
}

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
