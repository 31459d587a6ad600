/**
 * Asks the server about a source as the learner types: one request at a time, always for the newest text, until that
 * text has an answer.
 */
import {
  inspectionsPerMinute,
  inspectionsRoute,
  type InspectionReply,
  type Postponement,
} from '#contract/language/inspecting.ts';
import type { Language } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';

/** Why a source has no answer. Only `too-large` is final. */
export type Hindrance = Postponement | 'offline' | 'signed-out' | 'too-large';

export type Finding =
  | Extract<InspectionReply, { kind: 'inspected' }>
  | { kind: 'hindered'; reason: Hindrance; retryInMs?: number };

export interface Inspector {
  /** Makes this the text to inspect. */
  want(source: string): void;
  /** Inspects a text without waiting for its turn, because the learner asked. */
  ask(source: string): Promise<Finding>;
  /** Ends a wait that followed a failure. */
  wake(): void;
  stop(): void;
}

/** Leaves a sixth of the rate limit for formatting. */
export const gapMs = (1.2 * minuteMs) / inspectionsPerMinute;
export const backOffMsMax = 30_000;

/** `onFinding` hears only of the wanted text. Its finding is null while the answer is expected soon. */
export function openInspector(
  send: (source: string) => Promise<Finding>,
  onFinding: (source: string, finding: Finding | null) => void,
  random = Math.random,
): Inspector {
  let wanted: string | undefined;
  let settled: { source: string; finding: Finding } | undefined;
  /** The last answer, if it was a failure that may pass. */
  let failure: { finding: Finding; count: number } | undefined;
  let flying: Promise<unknown> | undefined;
  let pause: ReturnType<typeof setTimeout> | undefined;
  let stopped = false;

  const settledFor = (source: string) => (settled?.source === source ? settled.finding : undefined);
  const pauseFor = (ms: number) => {
    clearTimeout(pause);
    pause = setTimeout(resume, ms);
  };
  const resume = () => {
    clearTimeout(pause);
    pause = undefined;
    proceed();
  };

  function proceed(): void {
    if (stopped || wanted === undefined) return;
    onFinding(wanted, settledFor(wanted) ?? failure?.finding ?? null);
    if (!flying && !pause && !settledFor(wanted)) void fly(wanted);
  }

  function fly(source: string): Promise<Finding> {
    pauseFor(gapMs);
    const landing = send(source).then((finding) => {
      flying = undefined;
      if (finding.kind === 'inspected' || finding.reason === 'too-large') {
        settled = { source, finding };
        failure = undefined;
      } else {
        failure = { finding, count: (failure?.count ?? 0) + 1 };
        // At random, so that a class that was turned away together does not return together.
        const backOffMs = Math.min(gapMs * 2 ** failure.count, backOffMsMax) * (1 - random() / 2);
        if (!stopped) pauseFor(Math.max(backOffMs, finding.retryInMs ?? 0));
      }
      proceed();
      return finding;
    });
    flying = landing;
    return landing;
  }

  return {
    want(source) {
      wanted = source;
      proceed();
    },
    async ask(source) {
      while (flying && !settledFor(source)) await flying;
      return settledFor(source) ?? fly(source);
    },
    wake: () => void (failure && resume()),
    stop() {
      stopped = true;
      clearTimeout(pause);
    },
  };
}

/** Longer than the server holds a request. */
const silenceMs = 30_000;

/** Never rejects. */
export async function sendForInspection(asked: { kata: string; language: Language; source: string }): Promise<Finding> {
  const response = await fetch(inspectionsRoute, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(asked),
    signal: AbortSignal.timeout(silenceMs),
  }).catch(() => null);
  if (response === null) return { kind: 'hindered', reason: 'offline' };
  // A proxy may answer in our place.
  const reply = (await response.json().catch(() => null)) as InspectionReply | null;
  if (reply?.kind === 'inspected') return reply;
  const reasons: Partial<Record<number, Hindrance>> = { 401: 'signed-out', 413: 'too-large', 429: 'busy' };
  const reason = reply?.kind === 'postponed' ? reply.reason : (reasons[response.status] ?? 'failed');
  return { kind: 'hindered', reason, retryInMs: Number(response.headers.get('Retry-After')) * 1000 || 0 };
}
