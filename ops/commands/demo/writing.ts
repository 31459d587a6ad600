/** Submitted texts and their outcomes: accepted, returned and resubmitted, or awaiting review. */
import type { Prose } from '#contract/attempt/draft.ts';
import { dayMs } from '#contract/time-units.ts';
import { rubricOf } from '#domain/writing/rubric-of.ts';
import { parseText, type WritingKind, encodeWriting } from '#domain/writing/texts.ts';
import { idAt } from './id-at.ts';
import type { Learner } from './learner.ts';
import type { Texts } from './texts.ts';

interface About {
  kind: WritingKind;
  kata: string;
  incident: string | null;
  attemptId: string | null;
}

/** If there is time, a weak first version is returned and a good one follows. */
export function submitText(learner: Learner, about: About, texts: Texts, at: Date): void {
  const { random, until } = learner;
  const good = random.pick(texts.good);
  if (random.chance(0.3) && at.getTime() + 6 * dayMs < until.getTime()) {
    const returnedAt = new Date(at.getTime() + random.between(6, 48) * (dayMs / 24));
    review(learner, { ...about, id: write(learner, about, texts.weak, at) }, returnedAt, texts.reason);
    at = new Date(returnedAt.getTime() + random.between(5, 60) * (dayMs / 24));
  }
  const id = write(learner, about, good, at);
  const reviewedAt = new Date(at.getTime() + random.between(6, 80) * (dayMs / 24));
  if (reviewedAt < learner.today) review(learner, { ...about, id }, reviewedAt, null);
}

function write({ id: accountId, random, rows }: Learner, about: About, prose: Prose, at: Date): string {
  const parsed = parseText(about.kind, prose);
  if (parsed.kind === 'refused' || !parsed.complete)
    throw new Error(`Invalid demo text: ${parsed.kind === 'refused' ? parsed.message : parsed.lacks.join(' ')}`);
  const id = idAt(random, at);
  const { text, words, complete } = parsed;
  rows.writings.push({ id, accountId, ...about, text: encodeWriting(text), words, complete, createdAt: at });
  return id;
}

/** `returned`: the reason, or null if the text is accepted. */
function review(
  { cohortId, instructorId, random, rows }: Learner,
  writing: About & { id: string },
  at: Date,
  returned: string | null,
): void {
  const { lines } = rubricOf(writing);
  const last = lines.at(-1)!.id;
  rows.reviews.push({
    id: idAt(random, at),
    writingId: writing.id,
    reviewerId: instructorId,
    selfAssessed: false,
    cohortIds: [cohortId],
    outcome: returned === null ? 'accepted' : 'returned',
    marks: Object.fromEntries(
      lines.map(({ id }, index) => [
        id,
        returned !== null && index % 2 === 1 ? 'missing' : id === last ? 'partly' : 'met',
      ]),
    ),
    remarks: [],
    reasons: returned ?? '',
    createdAt: at,
  });
}
