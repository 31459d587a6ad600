import { fileNameIn } from '#contract/language/languages.ts';
import { howLong } from '#domain/work/access/hiding.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { asViewer } from '#server/readers.ts';
import { turnAway } from '#server/requests/request/answers.ts';
import { closedByExam, isActor } from '#server/requests/session/caller.ts';
import { currentCaller, type Actor } from '#server/requests/session/session.ts';
import { selectOptionalSubmission } from '#server/work/submission/queries.ts';
import { missingFile } from '#ui/shell/missing-file.ts';

export const dynamic = 'force-dynamic';

async function whyMissing(actor: Actor | null, id: string): Promise<string> {
  const visibility = actor && (await visibilityOfSubmission(asViewer(actor), id));
  return visibility?.kind === 'hidden' && visibility.by.kind === 'exam-due'
    ? `Hidden ${howLong(visibility.by)}.`
    : 'Submission not found.';
}

/** Downloads a submission's whole source. The headers make every browser treat it as plain text. */
export async function GET(_request: Request, { params }: { params: Promise<{ id: string }> }): Promise<Response> {
  const actor = await currentCaller('seated');
  if (actor !== null && !isActor(actor)) return turnAway(actor);
  const { id: asked } = await params;
  const submission = actor && (await selectOptionalSubmission(actor, asked));
  if (!submission) return actor?.seat ? turnAway(closedByExam) : missingFile(await whyMissing(actor, asked));
  const { id, kata, language, source } = submission;
  return new Response(source, {
    headers: {
      'Content-Type': 'text/plain; charset=utf-8',
      'X-Content-Type-Options': 'nosniff',
      'Content-Disposition': `attachment; filename="${fileNameIn(language, `${kata}-${id.slice(-8)}`)}"`,
      'Content-Security-Policy': "default-src 'none'; sandbox",
      'Cache-Control': 'private, no-store',
    },
  });
}
