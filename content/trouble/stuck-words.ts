/** Words the reason a learner is stuck: a mark beside their name, and a sentence that explains it. */
import { counted } from '#contract/text/counted.ts';
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { stagesHeld } from './progress.ts';
import { stuckThresholds } from './stuck-thresholds.ts';
import type { Stuck, Try } from './stuck.ts';

export interface StuckWords {
  /** A few words: "7 tries, same rule". */
  mark: string;
  /** A sentence. Names the kata and the rule. */
  why: string;
}

/**
 * How a try ended if it names no rule. The first wording follows "5 tries," and the second "each of the last 5 tries".
 */
type Endings = Record<Try['outcome'], [mark: string, why: string]>;

const shownEndings: Endings = {
  failed: ['failed each time', 'failed'],
  crashed: ['an error each time', 'hit a runtime error'],
  exhausted: ['hit a limit each time', 'ran too long or used too much memory'],
  rejected: ['rejected each time', 'was rejected before it ran'],
  passed: ['passed', 'passed'],
};

type NameKata = (kata: string) => string;
type NameRule = (kata: string, rule: string) => string;

/** For a page. `nameRule` gives a rule's title. */
export const stuckWords = (stuck: Stuck, nameKata: NameKata, nameRule: NameRule): StuckWords =>
  wordsOf(stuck, nameKata, nameRule, shownEndings);

/** Programs read an export, so it names a rule by its id and keeps its released wording in every language. */
export const exportedStuckWords = (stuck: Stuck, nameKata: NameKata): StuckWords =>
  wordsOf(stuck, nameKata, (_kata, id) => id, { ...shownEndings, crashed: ['threw each time', 'threw an error'] });

function wordsOf(stuck: Stuck, nameKata: NameKata, nameRule: NameRule, endings: Endings): StuckWords {
  const title = stuck.kata === null ? null : nameKata(stuck.kata);
  switch (stuck.kind) {
    case 'time': {
      const left = `${Math.max(1, Math.ceil(stuck.leftMs / minuteMs))} min left`;
      return { mark: left, why: `${title}: ${left}, and nothing has passed yet.` };
    }
    case 'same-rule':
      return stuck.rule === null
        ? {
            mark: `${stuck.tries} tries, ${endings[stuck.outcome][0]}`,
            why: `${title}: each of the last ${stuck.tries} tries ${endings[stuck.outcome][1]}.`,
          }
        : {
            mark: `${stuck.tries} tries, same rule`,
            why: `${title}: each of the last ${stuck.tries} tries broke ${nameRule(stuck.kata, stuck.rule)}.`,
          };
    case 'failures':
      return {
        mark: stuck.rules > 1 ? `${stuck.tries} tries, ${stuck.rules} rules` : `${stuck.tries} tries`,
        why: `${title}: the last ${stuck.tries} tries failed${stuck.rules > 1 ? `, breaking ${stuck.rules} different rules` : ''}.`,
      };
    case 'same-stage': {
      const held = stagesHeld(stuck.progress);
      const where = held === null ? 'no stage holds' : `still at ${held} stages`;
      return { mark: `${stuck.tries} tries, same stage`, why: `${title}: ${where} after ${stuck.tries} tries.` };
    }
    case 'silent-after-failure':
      return {
        mark: `inactive ${spanOf(stuck.silentMs)} after a failure`,
        why: `${title}: the last try failed, and there has been no activity for ${spanOf(stuck.silentMs)}.`,
      };
    case 'idle': {
      const span = spanOf(stuck.silentMs);
      const last = title === null ? '' : `${title}: `;
      return {
        mark: `inactive ${span}`,
        why: `${last}${last ? 'n' : 'N'}o activity for ${span}, with requirements still unmet.`,
      };
    }
  }
}

/** The signs that a learner needs help, for a tooltip: one line per threshold. The last is in course/behind.ts. */
export const stuckRules: readonly string[] = [
  `${stuckThresholds.sameRuleTries} tries in a row break the same rule or end the same way`,
  `${stuckThresholds.failedTries} tries in a row fail`,
  `${stuckThresholds.sameStageTries} tries in a row gain no stage or step`,
  `no activity for ${spanOf(stuckThresholds.silentInAttemptMs)} after a failure, in an open attempt`,
  `no activity for ${spanOf(stuckThresholds.silentAfterFailureMs)} after a failure`,
  `no activity for ${spanOf(stuckThresholds.idleMs)}, with requirements still unmet`,
  `${spanOf(stuckThresholds.timeLeftMs)} or less left, and nothing has passed`,
  'under half of the points due so far, and well below the class’s median',
];

function spanOf(ms: number): string {
  const days = Math.floor(ms / dayMs);
  if (days > 0) return counted(days, 'day');
  const hours = Math.floor(ms / hourMs);
  return hours > 0 ? `${hours} h` : `${Math.floor(ms / minuteMs)} min`;
}
