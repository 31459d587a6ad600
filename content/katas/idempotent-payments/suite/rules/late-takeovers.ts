/**
 * Released prompts told a handler to take over by the expected `createdAt` alone. A late answer beats that takeover,
 * because storing a response does not change `createdAt`. Such a handler keeps its pass, and loses only the bonus.
 */
import { sameBody, settledBy, writerOf } from '#content/families/payments/suite/rules/facts.ts';
import { type PaymentRule, until } from '#content/families/payments/suite/rules/order.ts';
import type { History } from '#content/families/payments/world/history.ts';
import { done, headed, heard, made, Name, name } from '#content/families/payments/world/phrases.ts';
import { isFinal } from '#content/families/payments/world/responses.ts';
import type { Call } from '#content/families/payments/world/runs.ts';
import { staleMs } from '#content/families/payments/world/schedule.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import { updateIn } from './records.ts';

interface LateTakeover {
  look: Call;
  /** The holder's write of its final response. */
  save: Call;
  takeover: Call;
}

/** A takeover by the released prompt's letter, which hit a record that was completed while its answer was late. */
function lateTakeoverIn(history: History): LateTakeover | undefined {
  for (const look of history.calls) {
    const claim = look.isAnsweredLate && look.verb === 'read' ? look.seen?.record : undefined;
    if (claim?.status !== 'in_progress') continue;
    const run = history.runs[look.request]!;
    const takeover = run.storeCalls.find(
      (call) => call.wrote && settledBy(look, call.issuedIn) && updateIn(call)?.expected === claim.createdAt,
    );
    if (!takeover || run.startMs + takeover.issuedAt - claim.createdAt < staleMs) continue;
    // An update that completes the record with a response of its own is no takeover.
    if (updateIn(takeover)!.changes.response && takeover.after!.record!.status === 'completed') continue;
    const { status, response } = takeover.before!.record!;
    const save = writerOf(takeover.before, history)!;
    const isAnothers = save.request !== run.index && sameBody(history.runs[save.request]!, run);
    const wasFinished = response ? isFinal(response) : status === 'completed';
    if (isAnothers && wasFinished) return { look, save, takeover };
  }
  return undefined;
}

/** The takeover itself breaks these. Every rule about money still holds. */
const forgiven: ReadonlySet<string> = new Set(['no-reprocessing', 'completed-is-terminal']);

export const givenLateTakeovers = (rule: PaymentRule): PaymentRule =>
  forgiven.has(rule.id) ? until((history) => lateTakeoverIn(history)?.takeover.effectAt ?? Infinity, rule) : rule;

/** The bonus's finding. A handler that looks again after its takeover, and repeats the response, does no harm. */
export function tookOverTooLate(history: History): Finding | null {
  const late = lateTakeoverIn(history);
  if (!late) return null;
  const { look, save, takeover } = late;
  const run = history.runs[look.request]!;
  const charge = run.creates.find(({ id }) => id > takeover.id);
  if (!charge) return null;
  return headed(
    'A takeover restarted a finished payment',
    finding`${Name(run)} read a claim ${done(look)}, but the answer only arrived ${heard(look)}. Although ${name(history.runs[save.request]!)} had stored its response ${done(save)}, ${name(run)} took over the record and called create ${made(charge, takeover)}. Measure a claim’s age by the time before you read it.`,
  );
}
