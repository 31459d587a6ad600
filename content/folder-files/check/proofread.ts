/** The part of a check that reads the folder's texts. It only warns, because they do not change a verdict. */
import { type PictureList, textFiles } from '#contract/folder/pictures.ts';
import type { ReportLine } from '#contract/folder/task.ts';
import { grouped } from '#contract/text/counted.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { parsedText } from '../../kata-text/parsed-text.ts';
import { shownSections } from '../../kata-text/shown-sections.ts';
import { textNotes } from '../../kata-text/text-notes.ts';
import type { TextNote } from '../../kata-text/tree.ts';
import type { FolderFiles } from '../layout.ts';
import { lessonWarnings, parseDescription } from '../parse-folder.ts';
import { noteLine } from './report-lines.ts';

/** Per file, and per sentence. */
const sentencesMax = 100;
const linesMax = 20;

/** `files` must be a folder that `parseFolder` accepts. */
export function proofread(files: FolderFiles, pictures: PictureList): ReportLine[] {
  const rules = Object.keys(parseDescription(files).rules);
  const hints = shownSections('hints.md', parsedText(files, 'hints.md')).length;
  const perFile = textFiles.flatMap((file) => {
    const details = detailLines(textNotes(file, parsedText(files, file), { rules, hints, pictures }));
    return details.length === 0
      ? []
      : { ...noteLine(`Learners will not see all of ${file} as it is written.`), details };
  });
  return [...perFile, ...lessonWarnings(files).map(noteLine)];
}

function detailLines(notes: readonly TextNote[]): string[] {
  const details = [...Map.groupBy(notes, ({ sentence }) => sentence)].map(([sentence, same]) => {
    const lines = [...new Set(same.map(({ line }) => line))];
    const named = lines.slice(0, linesMax).join(', ') + (lines.length > linesMax ? ' and more' : '');
    return `${lines.length > 1 ? 'Lines' : 'Line'} ${named}: ${printableLine(sentence, 1_000)}`;
  });
  const more = details.length - sentencesMax;
  return more > 0 ? [...details.slice(0, sentencesMax), `There are ${grouped(more)} more.`] : details;
}
