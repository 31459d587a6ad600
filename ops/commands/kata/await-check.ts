/** Follows the check of a pushed kata on its site. */
import { type OwnKataState, ownKataSchema } from '#contract/api/own-katas.ts';
import { type ReportLine, reportLineSchema } from '#contract/folder/task.ts';
import { minuteMs } from '#contract/time-units.ts';
import { askSite, type Site } from '../submit/ask-site.ts';

interface Watcher {
  onLine(line: ReportLine): void;
  onStatus(status: string): void;
}

/** A check may take longer than this, as long as it advances. */
const stillMinutesMax = 10;
const explainWaitAfterMs = 30_000;

const markSchema = reportLineSchema.shape.mark.catch('note');

/** `path` is the kata's in the API, and `id` is the check's. Throws if the check stands still or is replaced. */
export async function awaitCheck(site: Site, path: string, id: string, watcher: Watcher): Promise<OwnKataState> {
  const { clock } = site;
  let last = { status: '', sinceMs: clock.nowMs() };
  let linesTold = 0;
  let isWaitExplained = false;
  for (let pauseMs = 300; ; pauseMs = Math.min(pauseMs * 1.3, 2000)) {
    await clock.pause(pauseMs);
    const kata = await askSite(site, path, ownKataSchema);
    const { check } = kata;
    if (check?.id !== id) throw new Error('A later upload has replaced this one. The kata’s page shows its check.');
    // A check starts again if its worker dies, and then repeats its lines.
    for (const line of check.lines.slice(linesTold)) watcher.onLine({ ...line, mark: markSchema.parse(line.mark) });
    linesTold = Math.max(linesTold, check.lines.length);
    if (check.outcome !== null) return kata;

    const isQueued = check.state === 'queued';
    const status = isQueued ? 'Waiting for a worker …' : checking(check);
    if (status !== last.status) last = { status, sinceMs: clock.nowMs() };
    const stillMs = clock.nowMs() - last.sinceMs;
    if (stillMs >= stillMinutesMax * minuteMs)
      throw new Error(
        `${isQueued ? 'No worker has taken the check' : 'The check has not advanced'} in ${stillMinutesMax} minutes. The upload is kept, and the kata’s page will show the result. Ask an operator whether a worker is running.`,
      );
    if (isQueued && stillMs >= explainWaitAfterMs && !isWaitExplained) {
      site.warn('No worker has taken the check yet. Learners’ work comes first, so it may take a while.');
      isWaitExplained = true;
    }
    watcher.onStatus(status);
  }
}

const checking = ({ stepsDone, steps }: { stepsDone: number; steps: number }): string =>
  steps === 0 ? 'Checking …' : `Checking: ${stepsDone} of ${steps} done …`;
