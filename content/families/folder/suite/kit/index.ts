/** The kit's side of a suite's own isolate: the module that kit.d.ts declares, and the answers to the judge. */
import type { Breach, Kit, Outline, Question, SentencePart } from '#contract/judge/suite-link.ts';
import { described } from '#grader/sim/described.ts';
import type * as Declared from '../../kit.d.ts';
import type { History, Rule, Suite } from '../../kit.d.ts';
import { answered, findRepeat } from './checks.ts';
import { historyOf } from './history.ts';
import { linearizable, searching } from './linearizable.ts';
import { nextRequest, planned } from './plan.ts';
import { partsOf, say } from './say.ts';
import { sendable } from './values.ts';

const exported: typeof Declared = { defineSuite: (suite) => suite, say, linearizable, answered, findRepeat };

type Doing = (what: string) => void;

const kit: Kit = {
  exported,
  takeSearchSteps() {
    const { steps } = searching;
    searching.steps = 0;
    return steps;
  },
  answer(suite, question, doing) {
    if (typeof suite !== 'object' || suite === null)
      throw new TypeError('Its default export must be defineSuite({ request, … })');
    switch (question.kind) {
      case 'outline':
        return outlineOf(suite);
      case 'plan':
        doing(question.scene === undefined ? 'The suite’s `request`' : `The scene \`${question.scene}\``);
        return question.follow ? nextRequest(suite, question, question.follow) : planned(suite, question);
      case 'judge':
        searching.isRough = question.isShrinking === true;
        return judged(suite, question, doing);
      case 'test':
        doing(`The mistake \`${question.mistake}\``);
        return tested(suite, question);
    }
  },
};
export default kit;

function outlineOf(suite: Suite): Outline {
  const { request, scenes = {}, always = {}, eventually = {}, finalRequest, mistakes = {}, ...rest } = suite;
  const [unknown] = Object.keys(rest);
  if (unknown !== undefined)
    throw new TypeError(
      `defineSuite takes request, finalRequest, scenes, always, eventually and mistakes, but not ${unknown}`,
    );
  return {
    always: Object.keys(always),
    eventually: Object.keys(eventually),
    scenes: Object.keys(scenes).filter((id) => typeof scenes[id] === 'function'),
    hasRequest: typeof request === 'function',
    finalRequest: sendable(finalRequest),
    mistakes: Object.entries(mistakes).map(([id, mistake]) => [
      id,
      { ...mistake, test: mistake?.test && typeof mistake.test === 'function' },
    ]),
  };
}

function tested({ mistakes }: Suite, question: Question & { kind: 'test' }): SentencePart[] | null {
  const sentence = mistakes![question.mistake]!.test!(historyOf(question).always());
  if (!sentence) return null;
  const parts = partsOf(sentence);
  if (parts.some((part) => typeof part === 'number')) return parts;
  throw new TypeError('Its sentence must cite an event, which the verdict then marks. Put one inside say`…`');
}

/** One rule may rely on what another checks, such as a reply's shape. So its error counts unless another is broken that is no goal. */
function judged({ always = {}, eventually = {} }: Suite, seen: Question & { kind: 'judge' }, doing: Doing): Breach[] {
  const breaches: Breach[] = [];
  let failure: { what: string; thrown: unknown } | undefined;
  const reading = { hasReadCost: false };
  const check = (rules: Record<string, Rule | undefined>, history: () => History): void => {
    for (const [rule, broken] of Object.entries(rules)) {
      const what = `The rule \`${rule}\``;
      doing(what);
      if (typeof broken !== 'function') throw new TypeError(`It is ${described(broken)}, not a function`);
      let sentence: ReturnType<Rule>;
      reading.hasReadCost = false;
      try {
        sentence = broken(history());
      } catch (thrown) {
        failure ??= { what, thrown };
      }
      if (sentence) breaches.push({ rule, sentence: partsOf(sentence), isAboutCost: reading.hasReadCost });
    }
  };
  const whole = historyOf(seen, () => void (reading.hasReadCost = true));
  check(always, whole.always);
  if (seen.ending) check(eventually, whole.eventually);
  if (!failure || breaches.some(({ rule }) => !seen.goals?.includes(rule))) return breaches;
  doing(failure.what);
  throw failure.thrown;
}
