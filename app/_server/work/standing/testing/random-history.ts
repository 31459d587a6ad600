/** Seeded random work for a cohort's learners. */
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { randomOf } from '#grader/sim/random.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export const now = new Date('2026-03-10T12:00:00Z');
const random = randomOf(7301);
const assessors = randomOf(7302);
export const rules = ['single-leader-per-term', 'vote-durable-before-reply', 'election-timer-reset'];
const incidents = ['github-2018-10-21', 'roblox-2021-10-28'];
/** Encodes a value as JSON, the way a writing's text is stored. */
export const bytes = (text: object) => new TextEncoder().encode(JSON.stringify(text));

/** A violation with only the fields that the dashboard reads. */
export const violation = (invariant: string, bonus = false) => ({
  invariant,
  bonus,
  message: '',
  counterexample: { trace: { events: [{}] } },
});
/**
 * A verdict with only the fields that the dashboard reads: a pass, some broken rules, a crash, an internal error, or
 * none yet.
 */
function someVerdict(): object | null {
  if (random.chance(0.3)) return { kind: 'passed', violations: null };
  if (random.chance(0.1)) return { kind: 'crashed', error: 'x is not a function' };
  if (random.chance(0.05)) return { kind: 'internal-error', id: 'x' };
  if (random.chance(0.05)) return null;
  const broken = rules.filter(() => random.chance(0.5));
  return {
    kind: 'failed',
    violations: [...(broken.length > 0 ? broken : rules).map((rule) => violation(rule)), violation('a-bonus', true)],
  };
}

/** Creates a learner's ended attempt, with random submissions and, if the kata asks for it, prose. */
export async function someAttempt(accountId: string, kata: string, number: number, reviewerId: string): Promise<void> {
  const prose = kata === 'outage-postmortem';
  const mode = random.pick(['practice', 'timed', 'from_memory'] as const);
  const startedAt = new Date(now.getTime() - (40 - number * 4) * dayMs);
  const at = () => new Date(startedAt.getTime() + random.below(70) * minuteMs);
  const attempt: Prisma.AttemptUncheckedCreateInput = {
    accountId,
    kata,
    mode,
    number,
    startedAt,
    contentHash: '',
    incident: prose ? random.pick(incidents) : null,
    deadlineAt: mode === 'practice' ? null : new Date(startedAt.getTime() + hourMs),
    endedAt: new Date(startedAt.getTime() + 70 * minuteMs),
    end: random.pick(['handed_in', 'expired', 'abandoned']),
  };
  const { id: attemptId, incident } = await database().attempt.create({ data: attempt });
  const received = { accountId, kata, attemptId };
  for (let each = random.below(5); each > 0 && !prose; each--) {
    const verdict = someVerdict() as Prisma.InputJsonObject | null;
    const state = verdict === null ? ('queued' as const) : ('done' as const);
    const submission = { ...received, createdAt: at(), language: 'typescript', source: bytes({}), state };
    await database().submission.create({ data: { ...submission, ...(verdict && { verdict }) } });
  }
  const kind = prose ? 'analysis' : 'argument';
  if (prose || kata === 'idempotent-payments')
    await someWriting({ ...received, kind, incident, words: random.between(40, 90), createdAt: at() }, reviewerId);
}

/** Creates a writing with up to two random reviews, the first of which may be its writer's own. */
export async function someWriting(
  writing: Omit<Prisma.WritingUncheckedCreateInput, 'text' | 'complete'>,
  reviewerId: string,
): Promise<void> {
  const data = { ...writing, complete: random.chance(0.9), text: bytes({ sentence: 'A majority votes once.' }) };
  const { id } = await database().writing.create({ data });
  const reviews = random.below(3);
  for (let each = reviews; each > 0; each--) {
    const selfAssessed = each === reviews && assessors.chance(0.4);
    const outcome = random.pick(['accepted', 'returned'] as const);
    const review = {
      writingId: id,
      reviewerId: selfAssessed ? writing.accountId : reviewerId,
      selfAssessed,
      outcome,
      reasons: '',
    };
    const createdAt = new Date(now.getTime() - each * minuteMs);
    await database().review.create({ data: { ...review, marks: {}, remarks: [], createdAt } });
  }
}
