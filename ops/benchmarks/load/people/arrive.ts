/** A learner's way from an empty browser to the editor. */
import { examStartPath } from '#contract/exam/start.ts';
import { z } from 'zod';
import { findKata } from '#content/catalogue.ts';
import { timed } from './ledger.ts';
import type { Seat } from './seat.ts';
import { type Candidate, inAttempt } from './tour.ts';
import { visit } from './visit.ts';

const startedSchema = z.union([z.object({ attempt: z.object({ id: z.uuid() }) }), z.object({ message: z.string() })]);
const csrfSchema = z.object({ csrfToken: z.string() });
const signedInSchema = z.object({ url: z.url() });

/** Goes to the Start button, and starts the exam or a timed attempt. Resolves to the attempt's id. */
export async function arrive(seat: Seat): Promise<string> {
  const { browser, ledger, tour, candidate } = seat;
  const began = performance.now();
  // After a failure further on, a second session would have to wait for an instructor.
  if (candidate && !browser.isSignedIn()) await signIn(seat, candidate);
  await timed(ledger, 'first-visit', () => visit(seat, tour.arrive));
  if (tour.enter) await visit(seat, tour.enter);
  const attempt = await timed(ledger, 'start', () => pressStart(seat));
  await Promise.all(inAttempt(tour.begin, attempt).then.map((fetch) => browser.load(fetch)));
  ledger.waits.editor.push(performance.now() - began);
  return attempt;
}

/** Resolves once the editor's page has arrived. */
async function pressStart({ browser, ledger, dialect, kata, language, tour, candidate }: Seat): Promise<string> {
  const act = (name: string, input: unknown) => browser.act(tour.address, dialect.actionIds.get(name)!, input);
  // The benchmark's exam has no title of its own, and so takes its kata's.
  const exam = dialect.hasExamPage ? { title: findKata(kata)!.title } : { kata };
  const beginExam = (body: object) =>
    dialect.actionIds.has('beginExam')
      ? act('beginExam', body)
      : browser.json({ method: 'POST', path: examStartPath, body });
  const answer = candidate
    ? await beginExam({ cohort: candidate.cohort, ...exam, code: candidate.roomCode, language })
    : await act('startAttempt', { kata, mode: 'timed', language });
  const started = startedSchema.parse(answer);
  if ('message' in started) throw new Error(started.message);
  await timed(ledger, 'page', () => browser.load(tour.begin.page));
  return started.attempt.id;
}

/** A candidate's first page. Other learners are signed in already. */
export async function openSignIn(seat: Seat): Promise<void> {
  if (!seat.browser.isSignedIn()) await visit(seat, seat.tour.exam!.signIn);
}

/** As app/_ui/shell/auth-client.ts does. */
async function signIn({ browser, ledger }: Seat, { email, password }: Candidate): Promise<void> {
  await timed(ledger, 'sign-in', async () => {
    const { csrfToken } = csrfSchema.parse(await browser.json({ method: 'GET', path: '/api/auth/csrf' }));
    const body = { email, password, csrfToken, json: 'true' };
    const answer = await browser.json({ method: 'POST', path: '/api/auth/callback/credentials', body, isForm: true });
    const refusal = new URL(signedInSchema.parse(answer).url).searchParams.get('error');
    if (refusal !== null) throw new Error(refusal);
  });
}
