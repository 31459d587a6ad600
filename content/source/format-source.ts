/**
 * Formats a solution in the starters' style, with the Prettier that the judge counts lines with. Runs in the editor's
 * worker.
 */
import { fileNameIn, type Language } from '#contract/language/languages.ts';
import { countedWidth, countLines, findFunction, prettyPrint } from './line-count.ts';

export type Formatted =
  /** `keptWide`: the counted function is wrapped at the judge's width instead. */
  | { kind: 'formatted'; source: string; keptWide: boolean }
  /** `line` counts from 1. */
  | { kind: 'syntax-error'; line: number; message: string }
  /** Prettier failed for another reason, such as nesting that overflows its stack. */
  | { kind: 'failed' };

/** Columns that the editor shows in a window 1,440 px wide. */
export const formatWidth = 80;

/**
 * Never changes how many lines the judge counts for the function exported as `counted`. Wrapping at 80 columns alone
 * could: Prettier does not rejoin an object literal once it is split, so the judge would count the extra lines.
 */
export async function formatSource(source: string, language: Language, counted: string | null): Promise<Formatted> {
  // Without a file name, Prettier allows for JSX and turns `<Item>` into `<Item,>`.
  const filepath = fileNameIn(language, 'solution');
  const at = (printWidth: number) =>
    prettyPrint(source, language, { filepath, printWidth, singleQuote: true, endOfLine: 'auto' });
  try {
    const narrow = await at(formatWidth);
    if (counted === null || (await countsAlike(source, narrow, language, counted)))
      return { kind: 'formatted', source: narrow, keptWide: false };
    const wide = await at(countedWidth);
    return { kind: 'formatted', source: await withFunctionOf(wide, narrow, language, counted), keptWide: true };
  } catch (error) {
    return failureOf(error);
  }
}

async function countsAlike(one: string, other: string, language: Language, name: string): Promise<boolean> {
  const before = await countLines(one, language, name);
  const after = await countLines(other, language, name);
  return before.kind !== 'counted' || (after.kind === 'counted' && after.lines === before.lines);
}

/** `text` with its function `name` replaced by `donor`'s. */
async function withFunctionOf(donor: string, text: string, language: Language, name: string): Promise<string> {
  const from = await findFunction(donor, language, name);
  const to = await findFunction(text, language, name);
  return from && to ? text.slice(0, to[0]) + donor.slice(...from) + text.slice(to[1]) : donor;
}

function failureOf(error: unknown): Formatted {
  const line = (error as { loc?: { start?: { line?: number } } } | null)?.loc?.start?.line;
  if (!(error instanceof Error) || line === undefined) return { kind: 'failed' };
  // Prettier appends the position and an excerpt.
  const message = error.message.split('\n')[0]!.replace(/\s*\(\d+:\d+\)$/, '');
  return { kind: 'syntax-error', line, message: message.slice(0, 200) };
}
