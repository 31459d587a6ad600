/** What a browser does between an exam's end and its result. */
import { submissionsAddress } from '#contract/job/submit.ts';
import { resultOf } from './jobs.ts';
import { noteError, timed } from './ledger.ts';
import type { Seat } from './seat.ts';
import { pause, retryMs, visit } from './visit.ts';

/** Finds its id and state among the workbench's properties, in the page's data. */
const shownSubmission = /"subject":\{"id":"([^"]+)".*?"createdAt":\d+\},"state":\{"kind":"(\w+)"/;

/** Calls `onShown` when the result's page has replaced the editor. Resolves to the id of the submission on it. */
export async function awaitResult(seat: Seat, onShown: () => void): Promise<string> {
  const { browser, ledger, kata, tour } = seat;
  const note = (error: unknown): void => noteError(ledger, 'result’s page', error);
  let page = await readResult(seat).catch(note);
  while (!page && (await pause(retryMs, browser.closed))) page = await readResult(seat).catch(note);
  const [, id, state] = shownSubmission.exec(page ?? '') ?? [];
  if (id === undefined) throw new Error('no submission was shown');
  onShown();
  if (state === 'done') return id;
  await resultOf(seat, 'submissions', id);
  await browser.load({ path: submissionsAddress(kata) }).catch(note);
  await visit(seat, tour.refresh).catch(note);
  return id;
}

async function readResult({ browser, ledger, tour }: Seat): Promise<string> {
  const { page, then } = tour.exam!.result;
  await browser.load({ path: '/api/health' });
  const text = await timed(ledger, 'page', () => browser.text({ method: 'GET', ...page }));
  await Promise.all(then.map((fetch) => browser.load(fetch)));
  return text;
}
