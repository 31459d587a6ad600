/** The inside of a suite's own isolate, which is hardened like a submission's. Only texts leave it. */
import type { Kit, Question, SuiteReply } from '#contract/judge/suite-link.ts';
import { freezeDeeply } from './freeze.ts';
import { harden } from './harden.ts';
import { installGlobals } from './install-globals.ts';

/** Evaluates the suite afresh, as CommonJS. */
type SuiteModule = (require: (specifier: string) => object, module: { exports: { default?: unknown } }) => void;

const kitSpecifier = 'quorum-dojo/kit';

/**
 * Hardens this realm permanently, and returns the entry function. The suite's module comes with the first question.
 * The empty question asks what the last one was doing when it was stopped. Every reply begins with the number of the
 * kit's search steps and a space.
 */
export function openSuiteRealm(kit: Kit): (question: string, module?: SuiteModule) => string {
  const { errors, world } = installGlobals();
  harden();
  freezeDeeply([kit.exported]);

  let evaluate: SuiteModule;
  let doing = '';
  const require = (specifier: string): object => {
    if (specifier === kitSpecifier) return kit.exported;
    throw new Error(`A suite may import only "${kitSpecifier}", not ${JSON.stringify(specifier)}`);
  };

  const reply = (text: string, module?: SuiteModule): string => {
    if (text === '') return doing;
    evaluate = module ?? evaluate;
    const question = JSON.parse(text) as Question;
    world.reseed(question.seed);
    try {
      // A new instance keeps nothing from an earlier execution, so each can be replayed alone.
      doing = 'The suite';
      const instance: Parameters<SuiteModule>[1] = { exports: {} };
      evaluate(require, instance);
      const answer = kit.answer(instance.exports.default, question, (what) => void (doing = what));
      return JSON.stringify({ answer } satisfies SuiteReply);
    } catch (thrown) {
      const site = errors.describe(thrown);
      return JSON.stringify({ failure: { ...site, error: `${doing} failed. ${site.error}` } } satisfies SuiteReply);
    }
  };
  return (text, module) => {
    const replied = reply(text, module);
    return `${kit.takeSearchSteps()} ${replied}`;
  };
}
