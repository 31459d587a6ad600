/** `kata push FOLDER`: uploads a kata to a site, and prints that site's check. It runs none of the folder's code. */
import { z } from 'zod';
import { listFolder } from '#content/folder-files/list-folder.ts';
import { type KataFolder, kataReceiptSchema, ownKataSchema } from '#contract/api/own-katas.ts';
import { operations } from '#contract/api/operations.ts';
import type { ReportLine } from '#contract/folder/task.ts';
import { counted } from '#contract/text/counted.ts';
import { exitCodes, UsageError } from '../grade/exit-code.ts';
import { expectKata, orProblems } from '../grade/kata-folder.ts';
import { painter } from '../grade/paint.ts';
import { askSite, type Site, SiteRefusal } from '../submit/ask-site.ts';
import { type Environment, isExposed, readSite } from '../submit/read-site.ts';
import { giveUp, type Terminal } from '../submit/terminal.ts';
import { awaitCheck } from './await-check.ts';
import { paintedLines, unfitLine } from './check-text.ts';
import { chooseCohort } from './choose-cohort.ts';
import { type PackedFolder, packFolder } from './pack-folder.ts';

export interface Push {
  folder: string;
  /** As `chooseCohort` takes it. */
  cohort?: string;
}

type Screen = Terminal & { showStatus(line: string): void };

/** Resolves to the exit code. Only the report goes to `print`. */
export async function pushKata({ folder, cohort }: Push, screen: Screen): Promise<number> {
  const terminal = clearingStatus(screen);
  let remarks: readonly ReportLine[] = [];
  try {
    expectKata(folder);
    const site = { ...terminal, ...readPushSite(terminal.env), ifAway: 'It is safe to push again.' };
    const opened = orProblems(() => packFolder(listFolder(folder)));
    if (opened.kind === 'problems') return reportProblems(opened.problems, { folder, remarks }, terminal);
    remarks = opened.kata.folder.remarks.lines;
    const body = await bodyFor(site, opened.kata);
    return await upload(site, await chooseCohort(site, cohort), body, { folder, remarks }, terminal);
  } catch (error) {
    const refusal = error instanceof SiteRefusal ? error.error : undefined;
    if (refusal?.problems) return reportProblems(refusal.problems, { folder, remarks }, terminal);
    // The site's own words may name the scope `read`, which is enough to list cohorts.
    return giveUp(terminal, refusal?.code === 'wrong-scope' ? new UsageError(wrongScope) : error);
  }
}

const wrongScope = 'This token may not push katas. In Settings, create one with the scope “push”.';

/** The token can replace an exam's kata, and the folder holds its solutions, so neither may travel in the open. */
export function readPushSite(env: Environment): Pick<Site, 'origin' | 'token'> {
  const site = readSite(env);
  if (!isExposed(site.origin)) return site;
  throw new UsageError(`Others on the network could read a push to ${site.origin}. Use https:// in QUORUM_DOJO_URL.`);
}

const descriptionSchema = z.object({
  paths: z.record(z.string(), z.unknown()),
  components: z.unknown().optional(),
});
const takesPictures = z.object({
  schemas: z.object({ KataFolder: z.object({ properties: z.object({ pictures: z.object({}) }) }) }),
});

/** An older site would blame the token, the path, the size or a field. */
async function bodyFor(site: Site, { body, folder }: PackedFolder): Promise<KataFolder> {
  const { paths, components } = await askSite(site, '/openapi.json', descriptionSchema);
  if (!(operations.pushKata.path in paths))
    throw new UsageError(`${site.origin} runs an older release, which takes no katas. Ask its operator to upgrade.`);
  if (takesPictures.safeParse(components).success) return body;
  const { size } = folder.pictureFiles;
  if (size > 0)
    site.warn(
      `${site.origin} runs an older release, so the kata goes without its ${counted(size, 'picture')}. Ask its operator to upgrade, and push again.`,
    );
  return { files: Object.fromEntries(folder.files) };
}

interface Pushed {
  folder: string;
  /** On the folder's files. A check repeats them, so we print them only if there is none. */
  remarks: readonly ReportLine[];
}

async function upload(
  site: Site,
  cohortId: string,
  body: KataFolder,
  { folder, remarks }: Pushed,
  terminal: Screen,
): Promise<number> {
  const paint = painter(terminal.colours);
  const receipt = await askSite(site, `/cohorts/${cohortId}/katas`, kataReceiptSchema, body);
  // The kata's page and the API have the same path.
  const path = `/cohorts/${cohortId}/katas/${receipt.slug}`;
  const page = site.origin + path;
  if (receipt.check === null) {
    const { version } = await askSite(site, path, ownKataSchema);
    for (const line of remarks) terminal.print(paintedLines(line, folder, paint).join('\n'));
    terminal.print(`Nothing has changed since version ${version}: ${page}`);
    return exitCodes.passed;
  }
  terminal.warn(`Uploaded: ${page}`);
  const { check, version, withdrawn } = await awaitCheck(site, path, receipt.check, {
    onLine: (line) => terminal.print(paintedLines(line, folder, paint).join('\n')),
    onStatus: terminal.showStatus,
  });
  if (check!.outcome === 'fit') {
    terminal.print(`\n${paint('green', 'Fit to set')}. This is version ${version}: ${page}`);
    if (withdrawn) terminal.warn('This kata is withdrawn. Restore it on its page before you set it.');
    return exitCodes.passed;
  }
  const isUnfit = check!.outcome === 'unfit';
  const problems = check!.lines.filter(({ mark }) => mark === 'bad').length;
  const conclusion = isUnfit ? unfitLine(problems, paint) : 'The check could not finish.';
  terminal.print(
    `\n${conclusion}\n${version === null ? 'It has no version yet' : `Version ${version} stays`}: ${page}`,
  );
  return isUnfit ? exitCodes.notPassed : exitCodes.internalError;
}

function reportProblems(problems: readonly string[], { folder, remarks }: Pushed, terminal: Terminal): number {
  const paint = painter(terminal.colours);
  const lines = problems.map((problem): ReportLine => {
    const [text = '', ...details] = problem.split('\n');
    return { mark: 'bad', text, details };
  });
  const painted = [...remarks, ...lines].flatMap((line) => paintedLines(line, folder, paint));
  terminal.print([...painted, '', unfitLine(problems.length, paint)].join('\n'));
  return exitCodes.notPassed;
}

/** Otherwise the next text would continue the status line. */
function clearingStatus(screen: Screen): Screen {
  const after = (write: (text: string) => void) => (text: string) => {
    screen.showStatus('');
    write(text);
  };
  return { ...screen, print: after(screen.print), warn: after(screen.warn) };
}
