/** What an exam or an attempt from memory keeps from a viewer for now, in anybody's work. Pure. */
import type { Wait } from '#content/kata-definition/kata.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { Prisma } from '#prisma/generated/client.ts';

interface OpenAttempt {
  kata: string;
  attempt: string;
  /** When it began. */
  since: Date;
}

/** A reason to keep texts or work from a reader for now. */
export type Hiding =
  /** Hides everything about its kata that the learner should be recalling. */
  | ({ kind: 'from-memory' } & OpenAttempt)
  /**
   * The learner has yet to start the exam with the title `exam`, and each kata that it closes has such a hiding. With
   * `awaits`, they have finished it, and it closes only the cohort's own kata that it is on.
   */
  | { kind: 'exam-due'; kata: string; exam: string; awaits?: Exclude<Wait, 'practice'> }
  /** Hides all other work, in every kata. */
  | ({ kind: 'sitting'; fromMemory: boolean } & OpenAttempt)
  /** An instructor tries an exam. It changes only its own workbench and verdicts. */
  | ({ kind: 'trial'; fromMemory: boolean } & OpenAttempt);

/** The hidings that close pages. */
export const closingHidings = (hidings: readonly Hiding[]): Hiding[] => hidings.filter(({ kind }) => kind !== 'trial');

/** What hides the earlier work on a kata. */
export const findHiding = (hidings: readonly Hiding[], kata: string): Hiding | undefined =>
  closingHidings(hidings).find((hiding) => hiding.kind === 'sitting' || hiding.kata === kata);

/** A comment on one kata may give away another, so an attempt hides them all. A due exam hides only those of the katas that it closes. */
export const hidingOfComments = (hidings: readonly Hiding[], kata?: string): Hiding | undefined =>
  closingHidings(hidings).find((hiding) => hiding.kind !== 'exam-due' || hiding.kata === kata);

/** Whether one of the learner's exams is behind a hiding. */
export const examBehind = ({ kind }: Hiding): boolean => kind === 'exam-due' || kind === 'sitting';

/** Whether only other people can end a hiding, because its exam asks nothing more of the reader. */
export const awaitsOthers = (hiding: Hiding): boolean => hiding.kind === 'exam-due' && hiding.awaits !== undefined;

/** What closes something that covers every kata, such as the manual's pictures. Waiting for others closes only one. */
export const hidingOfAll = (hidings: readonly Hiding[]): Hiding | undefined =>
  closingHidings(hidings).find((hiding) => !awaitsOthers(hiding));

/** An adjustment's reason may describe hidden work. An exam's sitting may have asked another kata than its grade names. */
export const hidesReason = (hidings: readonly Hiding[], grade: { kata: string | null; title: string }): boolean =>
  hidings.some(
    (one) => one.kata === grade.kata || (one.kind === 'exam-due' && awaitsOthers(one) && one.exam === grade.title),
  );

/** Completes a sentence such as "Comments are hidden". */
export function howLong(hiding: Hiding): string {
  if (hiding.kind !== 'exam-due')
    return hiding.kind === 'sitting' ? 'until your exam ends' : 'while your from-memory attempt is open';
  const exam = `exam “${visibleText(hiding.exam)}”`;
  switch (hiding.awaits) {
    case undefined:
      return `until you have sat your ${exam}`;
    case 'verdicts':
      return `until your instructor releases the ${exam}`;
    case 'others':
      return `until the ${exam} is over for everyone`;
    case 'copy':
      return 'while another cohort uses the kata';
  }
}

const unlessHidden = (hiding: Hiding | undefined): Decision =>
  hiding ? denied(`Hidden ${howLong(hiding)}.`) : allowed;

/** Covers a kata's task, its hints and its contract's comments. */
export const maySeeKataTexts = (hidings: readonly Hiding[], kata: string): Decision =>
  unlessHidden(hidings.find((hiding) => hidesTexts(hiding, kata)));

function hidesTexts(hiding: Hiding, kata: string): boolean {
  if (hiding.kata !== kata) return hiding.kind === 'sitting';
  return 'fromMemory' in hiding ? hiding.fromMemory : true;
}

/** Whether the reader is writing this kata from memory, and so needs its contract's types. */
export const recalls = (hidings: readonly Hiding[], kata: string): boolean =>
  hidings.some((hiding) => hiding.kata === kata && hiding.kind !== 'exam-due' && hidesTexts(hiding, kata));

/** Covers the rules' titles and explanations in a verdict, which restate the prompt. */
export function maySeeRules(hidings: readonly Hiding[], work: { kata: string; attemptId: string }): Decision {
  const applying = hidings.filter((hiding) => hiding.kind !== 'trial' || hiding.attempt === work.attemptId);
  return maySeeKataTexts(applying, work.kata);
}

/**
 * Covers earlier attempts, drafts, submissions, writings and runs. `attempt` is the work's attempt, and null for a
 * standalone text. A run has none, so its creation time decides.
 */
export function maySeeOldWork(
  hidings: readonly Hiding[],
  work: { kata: string } & ({ attempt: string | null } | { createdAt: Date }),
): Decision {
  const hiding = findHiding(hidings, work.kata);
  if (hiding?.kata !== work.kata || hiding.kind === 'exam-due') return unlessHidden(hiding);
  const isOfNow = 'attempt' in work ? work.attempt === hiding.attempt : work.createdAt >= hiding.since;
  return isOfNow ? allowed : unlessHidden(hiding);
}

/** `maySeeOldWork` as an SQL condition, on the columns that hold the work's kata and its attempt's id. */
export function unhidden(hidings: readonly Hiding[], kata: Prisma.Sql, attempt: Prisma.Sql): Prisma.Sql {
  const { sql } = Prisma;
  const conditions = closingHidings(hidings).map((hiding) => {
    const elsewhere = hiding.kind === 'sitting' ? sql`false` : sql`${kata} <> ${hiding.kata}`;
    return hiding.kind === 'exam-due' ? elsewhere : sql`(${elsewhere} or ${attempt} = ${hiding.attempt}::uuid)`;
  });
  return conditions.length === 0 ? sql`true` : Prisma.join(conditions, ' and ');
}
