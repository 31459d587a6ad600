/** Reads all of a kata's folder for its check: the texts, the pictures, and what there is to say about its files. */
import { starterFiles } from '#contract/folder/files.ts';
import { shortPath } from '#contract/folder/pick-files.ts';
import { type FileRemarks, judgedParts, type ReportLine } from '#contract/folder/task.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { parsedText } from '../../kata-text/parsed-text.ts';
import { type FolderEntries, FolderError, type FolderFiles } from '../layout.ts';
import { parseDescription } from '../parse-folder.ts';
import { hasOtherSteps } from '../parse-lesson.ts';
import { type ReadTexts, readTexts } from '../read-folder.ts';
import { remedyForNearMiss } from './near-misses.ts';
import { type ReadPictures, readPictures } from './read-pictures.ts';

export interface WholeFolder extends Pick<ReadPictures, 'pictures' | 'pictureFiles'> {
  files: FolderFiles;
  remarks: FileRemarks;
  /** For each of `files`, and each picture that the folder has, the path as its author spelt it. */
  written: ReadonlyMap<string, string>;
}

const listedMax = 10;
const warningsMax = 10;

/** Throws a `FolderError` if a file that the kata needs is too large or unreadable. */
export function readWholeFolder(entries: FolderEntries): WholeFolder {
  const texts = readTexts(entries);
  const { files } = texts;
  const { pictures, pictureFiles, found } = readPictures(entries, files);
  const written = new Map([...found, ...texts.written]);
  const idleStarters = wantsStarters(files) ? [] : starterFiles.filter((path) => files.has(path));
  const used = [...files.keys(), ...pictureFiles.keys()].filter((path) => !idleStarters.includes(path));
  const read = new Set(used.map((path) => written.get(path)));
  const ignored = [...entries.keys()].filter((path) => !read.has(path)).sort();
  const idle = idleStarters.map((path) => written.get(path)!);

  const warnings = ignored.flatMap((path) => {
    const remedy = idle.includes(path)
      ? starterRemedy
      : texts.mistaken.has(path)
        ? undefined
        : remedyForNearMiss(path, files);
    return remedy === undefined ? [] : note(`${shortPath(path)} is ignored. ${remedy}`);
  });
  const lines = [...ignoredLines(ignored), ...[...mistakeLines(texts), ...warnings].slice(0, warningsMax)];
  return { files, pictures, pictureFiles, written, remarks: { lines, warnsOnly: newlyJudged(texts) } };
}

const starterRemedy = 'To give it to learners, add "ownStarter": true to kata.json.';

/** True if kata.json is too broken to say, so that its problem stands alone. */
function wantsStarters(files: FolderFiles): boolean {
  try {
    return parseDescription(files).ownStarter === true;
  } catch (error) {
    if (error instanceof FolderError) return true;
    throw error;
  }
}

const note = (text: string, details: readonly string[] = []): ReportLine => ({
  mark: 'note',
  text: printableLine(text),
  details: details.map((detail) => printableLine(detail)),
});

function ignoredLines(ignored: readonly string[]): ReportLine[] {
  if (ignored.length === 0) return [];
  const more = ignored.length > listedMax ? [counted(ignored.length - listedMax, 'more file')] : [];
  return [note(`Ignored: ${withAnd([...ignored.slice(0, listedMax).map(shortPath), ...more])}.`)];
}

const mistakeLines = ({ mistaken }: ReadTexts): ReportLine[] =>
  [...mistaken].map(([path, problems]) =>
    note(`${shortPath(path)} is ignored, because it has a mistake.`, problems.slice(0, warningsMax)),
  );

/** The parts that released versions did not judge: for their letter case, or because they cut steps.md elsewhere. */
function newlyJudged({ files, written }: ReadTexts): FileRemarks['warnsOnly'] {
  const respelt = [...written].flatMap(([path, name]) => (path === name ? [] : path));
  const recut = hasOtherSteps(parsedText(files, 'steps.md')) ? ['steps.md'] : [];
  return judgedParts.filter((part) => [...respelt, ...recut].some((path) => path.startsWith(part)));
}
