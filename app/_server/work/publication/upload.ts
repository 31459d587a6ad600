/** Answers the upload of a saved report. */
import { findIncident } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { fileLimitBytes, fileTooLarge } from '#contract/text/saved-report.ts';
import { boundedBytes } from '#domain/bounded-body.ts';
import { type Done, type Doubted, keepText } from '#domain/publication/keep-text.ts';
import { readApart } from '#domain/publication/reading/read-apart.ts';
import { database } from '#server/database.ts';
import { type Refused, refused } from '#server/refusal.ts';
import { missing } from '#server/refusal.ts';
import { turnAwayAsJson } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import { isActor, type Caller } from '#server/requests/session/caller.ts';
import { mayManagePublications } from './policy.ts';

export type Uploaded = Done | Doubted | Refused;

const answer = (outcome: Uploaded, status = 200): Response => Response.json(outcome, { status });

/**
 * The body is the file. The query has its `name`, and `confirmed=true` once the operator has overruled the doubts.
 * Status 200 means that the file was examined, and the answer's `kind` says with what result.
 */
export async function answerUpload(actor: Caller, slug: string, request: Request): Promise<Response> {
  if (!isSameOrigin(request)) return answer(refused('Upload the file on the Publications page.'), 403);
  if (!isActor(actor)) return turnAwayAsJson(actor);
  const decision = mayManagePublications(actor);
  if (decision.kind === 'denied') return answer(refused(decision.message), 403);
  const incident = findIncident(slug);
  if (incident === undefined) return answer(refused(missing.incident), 404);
  const bytes = await boundedBytes(request, fileLimitBytes);
  if (bytes === null) return answer(fileTooLarge, 413);
  const query = new URL(request.url).searchParams;
  const reading = await readApart({ name: query.get('name') ?? '', bytes });
  if (reading.kind === 'refused') return answer(reading);
  const confirmed = query.get('confirmed') === 'true';
  return answer(await keepText(database(), { incident, report: reading.report, by: actor.id, confirmed }));
}
