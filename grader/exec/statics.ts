/** A kata's static checks, for a program that has no source. They run in this process: the texts are its user's own. */
import { pathToFileURL } from 'node:url';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { StaticChecks, StaticRule } from '#contract/judge/static-checks.ts';
import { CannotReplay, type Replay } from '#contract/verdict/replay.ts';
import { hashModule } from '../sandbox/bundle.ts';
import type { Job } from '../sandbox/child-protocol.ts';
import type { Ending } from '../sandbox/endings.ts';
import type { Outcome } from '../sandbox/outcome.ts';
import { asReplay, withStaticFindings, withStaticRules } from '../sandbox/static-checks/static-findings.ts';

interface Statics {
  rules: readonly StaticRule[];
  hash: string | undefined;
  /** A static rule's violation has no schedule, so replaying it means checking again. */
  jobFor(asked: Job & { kind: 'grade' }): Job;
  /** Adds the findings, and lists each rule that reads the source as not reached. */
  check(ending: Ending, outcome: Outcome, seed: number, replay: Replay | undefined): Promise<Ending>;
}

export async function loadStatics({ staticFile }: JudgedKata): Promise<Statics> {
  if (staticFile === undefined)
    return { rules: [], hash: undefined, jobFor: (asked) => asked, check: async (ending) => ending };
  const { default: checks } = (await import(pathToFileURL(staticFile).href)) as { default: StaticChecks };
  const rules = checks.rules;
  const { checkable = [], unchecked = [] } = Object.groupBy(rules, (rule) =>
    rule.readsSource ? 'unchecked' : 'checkable',
  );

  const findingsIn = async (texts: Record<string, string>) =>
    (await checks.check({ language: 'javascript', source: '', texts })).filter(({ invariant }) =>
      checkable.some(({ id }) => id === invariant),
    );
  return {
    rules,
    hash: await hashModule(staticFile),
    jobFor(asked) {
      const rule = rules.find(({ id }) => id === asked.replay?.invariant);
      if (rule?.readsSource) throw new CannotReplay(`Cannot replay: ${rule.id} needs a source, and --exec has none.`);
      return rule ? { kind: 'grade', schedules: 1 } : asked;
    },
    async check(ending, outcome, seed, replay) {
      const findings = 'texts' in outcome && outcome.texts ? await findingsIn(outcome.texts) : null;
      const found = withStaticFindings(ending, findings ? { kind: 'checked', findings } : undefined, seed);
      const whole = notReaching(withStaticRules(found, checkable, findings), unchecked);
      return replay ? asReplay(whole, replay.invariant) : whole;
    },
  };
}

function notReaching(ending: Ending, rules: readonly StaticRule[]): Ending {
  if (!('rules' in ending) || !ending.rules) return ending;
  const added = rules.map(({ id, title }) => ({ id, title, bonus: false, outcome: 'not-reached' as const }));
  return { ...ending, rules: [...ending.rules, ...added] };
}
