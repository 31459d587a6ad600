/** Finds the pictures that a folder's texts show or link to. Pure. */
import { type TextFile, textFiles } from '#contract/folder/pictures.ts';
import { findTarget } from './addresses.ts';
import { allowedHtml, elementsIn } from './allowed-html.ts';
import { parsedText } from './parsed-text.ts';
import { wholePiece } from './pieces.ts';
import type { Section } from './sections.ts';
import { shownSections } from './shown-sections.ts';

/** The texts that name each picture, by its path within the folder. Comments and code name none. */
export function namedPictures(files: ReadonlyMap<string, string>): Map<string, TextFile[]> {
  const named = new Map<string, TextFile[]>();
  for (const file of textFiles) {
    const paths = shownSections(file, parsedText(files, file)).flatMap(picturePaths);
    for (const path of new Set(paths)) named.set(path, [...(named.get(path) ?? []), file]);
  }
  return named;
}

function picturePaths(section: Section): string[] {
  const { root } = allowedHtml(wholePiece(section));
  return elementsIn(root).flatMap(({ properties: { src, href } }) => {
    const target = findTarget(String(src ?? href ?? ''), src === undefined ? 'link' : 'picture');
    return target.kind === 'picture' ? target.path : [];
  });
}
