/** Reads a kata's texts from its folder, but never a suite, solution or mutant. Server only. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Language, fileNameIn, languageTraits } from '#contract/language/languages.ts';
import { findKata } from '../catalogue.ts';
import { type Opening, openingSchema } from '../opening/opening.ts';
import { findDescription } from './find-description.ts';
import { folderCode, folderPrompt, withoutTitle } from './folder-texts.ts';
import { type LessonStep, lessonSteps, withSettings, writtenSteps } from './steps.ts';

export interface KataTexts {
  /** Markdown. Empty if the kata isn't written yet. */
  prompt: string;
  /** Markdown, vaguest first. Each starts with its `## ` heading. */
  hints: string[];
  /** The text of api.d.ts or api.pyi. A prose kata has none. */
  contracts: Partial<Record<Language, string>>;
  starters: Partial<Record<Language, string>>;
  /** Set if a folder's author wrote some of the `starters`. */
  hasOwnStarters?: true;
  /** The initial text of an attempt from memory: only the exported signatures. */
  signatures: Partial<Record<Language, string>>;
}

/** Most pages and many saves need these files, so we read each once. In development an author sees every edit. */
export function oncePerKata<Read>(read: (slug: string) => Promise<Read>): (slug: string) => Promise<Read> {
  const known = new Map<string, Read>();
  return async (slug) => {
    if (known.has(slug)) return known.get(slug)!;
    const found = await read(slug);
    if (process.env.NODE_ENV !== 'development' && findKata(slug)) known.set(slug, found);
    return found;
  };
}

/** Throws for a slug outside the catalogue, so a caller can't reach any other path. A missing file reads as empty. */
export const readKataTexts = oncePerKata(async (slug): Promise<KataTexts> => {
  const kata = findKata(slug);
  if (!kata) throw new RangeError(`there is no kata ${JSON.stringify(slug)}`);
  const folder = folderOf(kata.slug);
  const read = (file: string): Promise<string> => readOrEmpty(join(folder, file));
  const [prompt, hints] = await Promise.all([read('prompt.md'), read('hints.md').then(hintsOf)]);
  const description = findDescription(slug);
  if (description) {
    const written = (description.ownStarter ? kata.languages : []).map(async (language) => ({
      language,
      source: await read(fileNameIn(language, 'starter')),
    }));
    const own = (await Promise.all(written)).filter(({ source }) => source !== '');
    return { prompt: folderPrompt(description, prompt), hints, ...folderCode(description, own) };
  }
  const inEveryLanguage = async (fileOf: (language: Language) => string) =>
    Object.fromEntries(
      await Promise.all(kata.languages.map(async (language) => [language, await read(fileOf(language))] as const)),
    );
  const [contracts, starters, signatures] = await Promise.all([
    inEveryLanguage((language) => languageTraits[language].contract),
    inEveryLanguage((language) => fileNameIn(language, 'starter')),
    inEveryLanguage((language) => fileNameIn(language, 'memory')),
  ]);
  return { prompt, hints, contracts, starters, signatures };
});

/** Null if the kata has no opening, or is not in the catalogue. */
export const readOpening = oncePerKata(async (slug): Promise<Opening | null> => {
  const json = findKata(slug) && (await readOrEmpty(join(folderOf(slug), 'opening.json')));
  return json ? openingSchema.parse(JSON.parse(json)) : null;
});

/** A folder's opening.md, without a title. Empty if it has none, or is not in the catalogue. */
export const readOpeningText = oncePerKata(async (slug): Promise<string> => {
  const text = findKata(slug) ? await readOrEmpty(join(folderOf(slug), 'opening.md')) : '';
  return withoutTitle(text);
});

/** Empty if it has none, or is not in the catalogue. A first line such as `<!-- family: payments -->` shares texts. */
export const readSteps = oncePerKata(async (slug): Promise<LessonStep[]> => {
  const own = findKata(slug) ? await readOrEmpty(join(folderOf(slug), 'steps.md')) : '';
  const family = withSettings(own).settings.get('family');
  const shared = family ? await readFile(join(folderOf(slug), '../../families', family, 'steps.md'), 'utf8') : '';
  return lessonSteps(writtenSteps(own), writtenSteps(shared));
});

export const folderOf = (slug: string): string =>
  join(/* turbopackIgnore: true */ process.cwd(), 'content', 'katas', slug);

/** One hint per `## ` heading. */
const hintsOf = (markdown: string): string[] =>
  markdown
    .split(/^(?=## )/m)
    .map((hint) => hint.trim())
    .filter((hint) => hint.startsWith('## '));

async function readOrEmpty(path: string): Promise<string> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw error;
  }
}
