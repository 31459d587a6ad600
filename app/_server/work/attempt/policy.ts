/** Access rules for attempts, as pure functions. Every action and query checks them. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { argumentLeastWords } from '#content/prose/argument.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { TextFile } from '#contract/folder/pictures.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { missing } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Only the attempt's learner may save, submit and open hints. */
export const mayWorkAt = (actor: Actor, attempt: { accountId: string }): Decision =>
  attempt.accountId === actor.id ? allowed : denied(missing.attempt);

/** Denies a kata that is closed, and a written kata from memory. */
export function mayStart(kata: Kata, mode: Mode): Decision {
  if (mode === 'from-memory' && kata.languages.length === 0)
    return denied(`“${kata.title}” is a written kata, so you can’t do it from memory.`);
  return mayUseKata(kata);
}

/** `accepted` are an exam's languages. */
export function mayUseLanguage(accepted: readonly Language[], language: Language): Decision {
  if (accepted.includes(language)) return allowed;
  return denied(`This exam doesn’t accept ${languageTraits[language].name}. Choose another language.`);
}

/**
 * Which texts the workbench shows to a reader who may see the task, given their latest attempt. An exam has no opening,
 * and perhaps no hints. Only practice has steps.
 */
export function textsOnShow(
  latest: Pick<Attempt, 'mode' | 'endedAt' | 'hintsOff' | 'examCohortId'> | undefined,
): TextFile[] {
  const open = latest?.endedAt === null ? latest : undefined;
  const texts: TextFile[] = ['prompt.md'];
  if (!open?.examCohortId) texts.push('opening.md');
  if (!open?.hintsOff) texts.push('hints.md');
  if (latest?.mode === 'practice') texts.push('steps.md');
  return texts;
}

/** Hints are available in every mode except from memory. */
export function mayOpenHint(mode: Mode): Decision {
  return mode === 'from-memory' ? denied('Hints aren’t available in a from-memory attempt.') : allowed;
}

/**
 * What ending an attempt the wrong way could throw away: a pass that counts, or a submission that may turn out to be
 * one. Null if there is neither.
 */
export type PassAtRisk = 'pass' | 'awaited-verdict' | null;

/** A pass is final. Nothing counts in a given-up attempt, so it must never come to hold one. */
export function mayGiveUp(atRisk: PassAtRisk): Decision {
  switch (atRisk) {
    case 'pass':
      return denied('This attempt has passed, so you can’t give it up. Reload the page, then choose Finish.');
    case 'awaited-verdict':
      return denied('A submission is still being judged, and may pass. Wait for its verdict, then try again.');
    case null:
      return allowed;
  }
}

/**
 * If a kata asks for an argument, its pass counts only with one from the same attempt. `leavesCode` says that ending
 * would submit code, which may pass.
 */
export function mayEndWithoutArgument(atRisk: PassAtRisk, leavesCode: boolean): Decision {
  const advice = `Write an argument of at least ${argumentLeastWords} words first.`;
  switch (atRisk) {
    case 'pass':
      return denied(`The standard needs an argument with your pass. ${advice}`);
    case 'awaited-verdict':
      return denied(`A submission is still being judged, and the standard needs an argument with a pass. ${advice}`);
    case null:
      return leavesCode
        ? denied(`Your code may pass, and the standard needs an argument with a pass. ${advice}`)
        : allowed;
  }
}

/** `instructs`: the actor instructs the learner in an open cohort. */
export function mayGrant(
  actor: Actor,
  attempt: { accountId: string },
  { instructs }: { instructs: boolean },
): Decision {
  if (actor.operator) return allowed;
  return instructs && actor.id !== attempt.accountId
    ? allowed
    : denied('Only an instructor in this learner’s cohort can grant extra time.');
}
