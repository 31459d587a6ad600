/** The kit's side of a suite's own isolate: the module that kit.d.ts declares, and the answers to the judge. */
import type { Breach, Kit, Outline, Planned, Question } from '#contract/judge/suite-link.ts';
import { described } from '#grader/sim/described.ts';
import { randomOf } from '#grader/sim/random.ts';
import type * as Declared from '../../kit.d.ts';
import type { Client, History, Operation, Random, Rule, Suite } from '../../kit.d.ts';
import { answered, findRepeat } from './checks.ts';
import { historyOf } from './history.ts';
import { linearizable, searching } from './linearizable.ts';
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
    if (typeof (suite as Partial<Suite> | undefined)?.request !== 'function')
      throw new TypeError('Its default export must be defineSuite({ request, … }), with a function as `request`');
    switch (question.kind) {
      case 'outline':
        return outlineOf(suite as Suite);
      case 'plan':
        doing('The suite’s `request`');
        return planned(suite as Suite, question);
      case 'judge':
        searching.isRough = question.isShrinking === true;
        return judged(suite as Suite, question, doing);
    }
  },
};
export default kit;

function outlineOf({ request: _, always = {}, eventually = {}, finalRequest, ...rest }: Suite): Outline {
  const [unknown] = Object.keys(rest);
  if (unknown !== undefined)
    throw new TypeError(`defineSuite takes request, finalRequest, always and eventually, but not ${unknown}`);
  return { always: Object.keys(always), eventually: Object.keys(eventually), finalRequest: sendable(finalRequest) };
}

function planned(suite: Suite, { seed, nodes, targets }: Question & { kind: 'plan' }): Planned {
  const { between, chance, pick } = randomOf(seed);
  const random = { between, chance, pick: <Item>(items: readonly Item[]): Item => pick(asList(items)) };
  const requests: Operation[] = [];
  const plan: Planned = { requests, pinned: [], namesNodes: false };
  while (requests.length < targets.length) requests.push(suite.request(new Asking(random, plan, nodes, targets)));
  return { ...plan, requests: requests.map(sendable) };
}

/** A Set or an iterator has no length, so picking from it would give `undefined`. */
const asList = <Item>(items: readonly Item[]): readonly Item[] => (Array.isArray(items) ? items : Array.from(items));

/** Notes what the suite looks at. If it never looks at an id, the judge may move requests and renumber nodes. */
class Asking implements Client {
  readonly random: Random;
  readonly n: number;
  readonly #plan: Planned;
  readonly #nodes: readonly number[];
  readonly #target: number;

  constructor(random: Random, plan: Planned, nodes: readonly number[], targets: readonly number[]) {
    this.random = random;
    this.n = plan.requests.length + 1;
    this.#plan = plan;
    this.#nodes = nodes;
    this.#target = targets[this.n - 1]!;
  }

  get node(): number {
    this.#plan.namesNodes = true;
    this.#plan.pinned.push(this.n - 1);
    return this.#target;
  }

  get nodes(): number[] {
    this.#plan.namesNodes = true;
    return this.#nodes.slice();
  }

  get earlier(): Operation[] {
    return this.#plan.requests.slice(0, this.n - 1) as Operation[];
  }
}

/** One rule may rely on what another checks, such as a reply's shape. So its error counts only if no rule is broken. */
function judged({ always = {}, eventually = {} }: Suite, seen: Question & { kind: 'judge' }, doing: Doing): Breach[] {
  const breaches: Breach[] = [];
  let failure: { what: string; thrown: unknown } | undefined;
  const check = (rules: Record<string, Rule | undefined>, history: () => History): void => {
    for (const [rule, broken] of Object.entries(rules)) {
      const what = `The rule \`${rule}\``;
      doing(what);
      if (typeof broken !== 'function') throw new TypeError(`It is ${described(broken)}, not a function`);
      let sentence: ReturnType<Rule>;
      try {
        sentence = broken(history());
      } catch (thrown) {
        failure ??= { what, thrown };
      }
      if (sentence) breaches.push({ rule, sentence: partsOf(sentence) });
    }
  };
  const whole = historyOf(seen);
  check(always, whole.always);
  if (seen.ending) check(eventually, whole.eventually);
  if (!failure || breaches.length > 0) return breaches;
  doing(failure.what);
  throw failure.thrown;
}
