/** Parses the Markdown files of a folder, each once, however many readers ask for it. Pure. */
import type { TextFile } from '#contract/folder/pictures.ts';
import { type KataText, parseAuthorsText } from './parse-text.ts';

type Files = ReadonlyMap<string, string>;

const parsed = new WeakMap<Files, Map<TextFile, { saved: string; text: KataText }>>();

/** A missing file is empty. The caller has checked its size. */
export function parsedText(files: Files, file: TextFile): KataText {
  if (!parsed.has(files)) parsed.set(files, new Map());
  const known = parsed.get(files)!;
  const saved = files.get(file) ?? '';
  if (known.get(file)?.saved !== saved) known.set(file, { saved, text: parseAuthorsText(file, saved) });
  return known.get(file)!.text;
}
