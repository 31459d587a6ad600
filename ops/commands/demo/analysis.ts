/** An attempt at analysing an incident. */
import { findKata } from '#content/catalogue.ts';
import { minuteMs } from '#contract/time-units.ts';
import { idAt } from './id-at.ts';
import type { DemoStep } from './learner.ts';
import { analyses } from './texts.ts';
import { submitText } from './writing.ts';

const kata = 'outage-postmortem';

export const analyse =
  (incident: string): DemoStep =>
  (learner, startedAt) => {
    const { rows, random } = learner;
    const limitMs = findKata(kata)!.limitMinutes * minuteMs;
    const after = (share: number): Date => new Date(startedAt.getTime() + Math.round(limitMs * share));
    const endedAt = after(0.55 + 0.4 * random.fraction());
    const id = idAt(random, startedAt);
    rows.attempts.push({
      id,
      accountId: learner.id,
      kata,
      incident,
      mode: 'timed',
      number: learner.nextNumber(kata),
      startedAt,
      limitSeconds: limitMs / 1000,
      deadlineAt: after(1),
      endedAt,
      end: 'handed_in',
      contentHash: learner.contentHashes[kata]!,
    });
    const texts = analyses[incident]!;
    const [whole] = texts.good;
    const tab = idAt(random, startedAt);
    for (const [index, answered] of [2, 4, 6].entries()) {
      const answers = (whole!['answers'] as string[]).map((answer, at) => (at < answered ? answer : ''));
      const share = (endedAt.getTime() - startedAt.getTime()) / limitMs;
      rows.drafts.push({
        attemptId: id,
        revision: index + 1,
        tab,
        program: null,
        bytes: 0,
        prose: JSON.stringify({ ...whole, answers }),
        unsavedMs: minuteMs,
        savedAt: after((share * answered) / 6.1),
      });
    }
    submitText(learner, { kind: 'analysis', kata, incident, attemptId: id }, texts, endedAt);
  };
