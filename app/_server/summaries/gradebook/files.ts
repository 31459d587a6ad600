/** The files in which a cohort's managers download its gradebook. */
import type { Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { downloadName, type ExportedFile } from '../export/exported-file.ts';
import { formats } from '../export/formats.ts';
import { selectOptionalExport } from '../export/select-export.ts';
import { brightspaceCsv, canvasCsv, moodleCsv } from './lms-layouts.ts';
import { plainCsv, plainWorkbook, workbookType } from './plain.ts';
import { selectGradebook } from './select-gradebook.ts';

const files = {
  'gradebook.xlsx': { type: workbookType, write: plainWorkbook },
  'gradebook.csv': { type: formats.csv.type, write: plainCsv },
  'gradebook-canvas.csv': { type: formats.csv.type, write: canvasCsv },
  'gradebook-moodle.csv': { type: formats.csv.type, write: moodleCsv },
  'gradebook-brightspace.csv': { type: formats.csv.type, write: brightspaceCsv },
};

export type GradebookFile = keyof typeof files;

export const isGradebookFile = (file: string): file is GradebookFile => Object.hasOwn(files, file);

export async function selectGradebookFile(
  actor: Actor,
  cohortId: string,
  file: GradebookFile,
): Promise<ExportedFile | Refused> {
  const found = await selectGradebook(actor, cohortId);
  if (found.kind === 'refused') return found;
  const { type, write } = files[file];
  return { name: downloadName(found.cohortName, file), type, body: new Blob([await write(found.gradebook)]).stream() };
}

/** A gradebook or any other export, by its file's name. */
export const selectCohortFile = (
  actor: Actor,
  cohortId: string,
  file: string,
): Promise<ExportedFile | Refused | null> =>
  isGradebookFile(file) ? selectGradebookFile(actor, cohortId, file) : selectOptionalExport(actor, cohortId, file);
