/** What `kata check` prints. */
import { join } from 'node:path';
import type { Finding, Report } from '#content/folder-files/check/check-kata.ts';
import { closingNotes, findingLine } from '#content/folder-files/check/report-lines.ts';
import type { ReportLine } from '#contract/folder/task.ts';
import { counted } from '#contract/text/counted.ts';
import { printable } from '#contract/text/sanitise.ts';
import { folderWord, namesIn } from '../grade/kata-folder.ts';
import { type Paint, shown } from '../grade/paint.ts';
import { gradeLine } from '../grade/read-command.ts';
import { shellWord } from '../help/shell-word.cjs';

const signs = { good: ['green', '●'], bad: ['red', '○'], note: ['yellow', '◌'] } as const;

/** A line may come from a site, so none of its texts can drive the terminal. */
export function paintedLines({ mark, text, details, repeat }: ReportLine, folder: string, paint: Paint): string[] {
  const [colour, sign] = signs[mark];
  const flags = repeat && `--seed ${repeat.seed}${repeat.part ? ` --part ${shellWord(repeat.part)}` : ''}`;
  const command = repeat && `${folderWord(folder)} ${shellWord(pathOnDisk(folder, repeat.file))} ${flags}`;
  return [
    `${paint(colour, sign)} ${printable(text, Infinity)}`,
    ...details.map((detail) => `  ${printable(detail, Infinity)}`),
    ...(command ? [`  To repeat: ${gradeLine(shown(command))}`] : []),
  ];
}

/** A report says `cheats/a.ts`, although the folder may be named Cheats. */
function pathOnDisk(folder: string, file: string): string {
  const [first, ...rest] = file.split('/');
  const names = namesIn(folder);
  const spelt = names.includes(first!) ? first : names.find((name) => name.toLowerCase() === first);
  return join(folder, spelt ?? first!, ...rest);
}

export const findingLines = (finding: Finding, folder: string, paint: Paint): string[] =>
  paintedLines(findingLine(finding), folder, paint);

/** `skipped` counts the programs that this machine could not judge. `earlier` are lines from before the findings. */
export function closingLines(report: Report, skipped: number, paint: Paint, earlier: ReportLine[] = []): string[] {
  const notes = closingNotes(report);
  const problems = [...earlier, ...report.findings.map(findingLine), ...notes].filter(
    ({ mark }) => mark === 'bad',
  ).length;
  const conclusions: Record<Report['outcome'], string> = {
    fit: `${paint('green', 'Fit to set')}${skipped > 0 ? `, apart from ${counted(skipped, 'unchecked program')}` : ''}.`,
    unfit: unfitLine(problems, paint),
    'judge-failed': 'The check could not finish.',
  };
  return [...notes.flatMap((note) => paintedLines(note, '', paint)), '', conclusions[report.outcome]];
}

export const unfitLine = (problems: number, paint: Paint): string =>
  `${paint('red', 'Not fit to set')}: mend ${problems === 1 ? 'the problem' : 'the problems'} above, and check again.`;
