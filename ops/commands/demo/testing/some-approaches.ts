/** Approaches that need no judge. Each mistake breaks one rule, and some also break a shared one. */
import { languageOfFile, languages } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { approaches } from '../approaches.ts';
import type { Approach, Program } from '../programs.ts';

const violation = (rule: string) => ({
  invariant: rule,
  bonus: false,
  message: '',
  counterexample: { seed: 1, schedule: [], violatedAt: 0, causes: [], shrunkFrom: 0, trace: { nodes: 1, events: [] } },
});

function program(kata: string, language: Program['language'], name: string, rules: readonly string[] | null): Program {
  const common = {
    kata,
    suite: 'a',
    seed: 1,
    schedules: 1000,
    events: 1,
    elapsedMs: 1,
    traceHash: '',
    coverage: {},
    invariants: 9,
  };
  const verdict = rules === null ? { kind: 'passed' } : { kind: 'failed', violations: rules.map(violation) };
  return {
    kata,
    language,
    source: `// ${name}\nexport {};\n`.repeat(9),
    verdict: { ...common, ...verdict } as Verdict,
  };
}

export const someApproaches: readonly Approach[] = ['logical-clocks', 'raft-election', 'idempotent-payments'].flatMap(
  (kata) =>
    languages
      .filter((language) => approaches.some((one) => one.kata === kata && languageOfFile(one.solution) === language))
      .map((language) => ({
        kata,
        language,
        solution: program(kata, language, 'solution', null),
        unfinished: program(kata, language, 'unfinished', []),
        mistakes: [1, 2, 3, 4, 5, 6].map((number) =>
          program(kata, language, `mistake ${number}`, [`rule-${number}`, ...(number > 4 ? ['shared-rule'] : [])]),
        ),
      })),
);
