/** Reads a kata's texts from its folder, but never a suite, solution or mutant. Server only. */
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { textFiles } from '#contract/folder/pictures.ts';
import { type Language, fileNameIn } from '#contract/language/languages.ts';
import { findKata } from '../catalogue.ts';
import { hintSections } from '../kata-text/hints.ts';
import { parseOurText } from '../kata-text/parse-text.ts';
import { parsedText } from '../kata-text/parsed-text.ts';
import { type Section, sectionSource } from '../kata-text/sections.ts';
import { type LessonStep, lessonSteps, settingsIn, writtenSteps } from '../kata-text/steps.ts';
import { type Opening, openingSchema, parseExample } from '../opening/opening.ts';
import { findDescription } from './find-description.ts';
import { folderCode, folderPrompt } from './folder-texts.ts';
import { readContract, readSignatures, readStarter } from './read-code.ts';
import { type OurFiles, ourSteps } from './worded.ts';

/** A kata's texts as they were written. Pages show the trees in `Worded` instead of `prompt` and `hints`. */
export interface KataTexts {
  /** Markdown. Empty if the kata isn't written yet. */
  prompt: string;
  /** Markdown, vaguest first. Each starts with its heading. */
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

/** Throws for a slug outside the catalogue, so a caller can't reach any other path. Missing prose reads as empty. */
export const readKataTexts = oncePerKata(async (slug): Promise<KataTexts> => {
  const kata = findKata(slug);
  if (!kata) throw new RangeError(`there is no kata ${JSON.stringify(slug)}`);
  const folder = folderOf(kata.slug);
  const read = (file: string): Promise<string> => readOrEmpty(join(folder, file));
  const prompt = (await readMarkdown(slug)).get('prompt.md')!;
  const hints = (await readHints(slug)).map(sectionSource);
  const description = findDescription(slug);
  if (description) {
    const written = (description.ownStarter ? kata.languages : []).map(async (language) => ({
      language,
      source: await read(fileNameIn(language, 'starter')),
    }));
    const own = (await Promise.all(written)).filter(({ source }) => source !== '');
    return { prompt: folderPrompt(description, prompt), hints, ...folderCode(description, own) };
  }
  const inEveryLanguage = (readOne: typeof readSignatures): KataTexts['starters'] =>
    Object.fromEntries(kata.languages.map((language) => [language, readOne(folder, language, kata)]));
  return {
    prompt,
    hints,
    contracts: inEveryLanguage(readContract),
    starters: inEveryLanguage(readStarter),
    signatures: inEveryLanguage(readSignatures),
  };
});

/** Null if the kata is a folder, has no opening, or is not in the catalogue. */
export const readOpening = oncePerKata(async (slug): Promise<Opening | null> => {
  const json = findKata(slug) && (await readOrEmpty(join(folderOf(slug), 'opening.json')));
  return json ? openingSchema.parse(JSON.parse(json)) : null;
});

/** It lies outside the kata's folder, which holds only what an instructor could upload. */
export const examplePath = (slug: string): string =>
  join(/* turbopackIgnore: true */ process.cwd(), 'content', 'opening', 'folders', `${slug}.json`);

/** The execution in any kata's opening. Null if it has none, or is not in the catalogue. */
export const readExample = oncePerKata(async (slug) =>
  findDescription(slug) ? parseExample(await readOrEmpty(examplePath(slug))) : readOpening(slug),
);

/** Each of the `textFiles`. One is empty if it is missing, or the kata is not in the catalogue. */
export const readMarkdown = oncePerKata(async (slug): Promise<ReadonlyMap<string, string>> => {
  const read = async (file: string) =>
    [file, findKata(slug) ? await readOrEmpty(join(folderOf(slug), file)) : ''] as const;
  return new Map(await Promise.all(textFiles.map(read)));
});

export const readOurFiles = oncePerKata(async (slug): Promise<OurFiles> => {
  const files = await readMarkdown(slug);
  const own = { prompt: files.get('prompt.md')!, hints: files.get('hints.md')!, steps: files.get('steps.md')! };
  return withFamilySteps(folderOf(slug), own);
});

/** In steps.md, a first line such as `<!-- family: payments -->` shares texts. `folder` is the kata's. */
export function withFamilySteps(folder: string, own: Omit<OurFiles, 'familySteps'>): OurFiles {
  const family = settingsIn(own.steps).get('family');
  const shared = family && join(/* turbopackIgnore: true */ folder, '../../families', family, 'steps.md');
  return { ...own, familySteps: shared ? readFileSync(shared, 'utf8') : '' };
}

export const readHints = oncePerKata(async (slug): Promise<Section[]> => {
  const files = await readMarkdown(slug);
  return hintSections(findDescription(slug) ? parsedText(files, 'hints.md') : parseOurText(files.get('hints.md')!));
});

/** Empty if it has none, or is not in the catalogue. */
export const readSteps = oncePerKata(async (slug): Promise<LessonStep[]> =>
  findDescription(slug)
    ? lessonSteps(writtenSteps(parsedText(await readMarkdown(slug), 'steps.md')))
    : ourSteps(await readOurFiles(slug)),
);

export const folderOf = (slug: string): string =>
  join(/* turbopackIgnore: true */ process.cwd(), 'content', 'katas', slug);

async function readOrEmpty(path: string): Promise<string> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw error;
  }
}
