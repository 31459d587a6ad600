/** Approaches that need no judge. Each mistake breaks one rule, and some also break a shared one. */
import { findKata } from '#content/catalogue.ts';
import { languageOfFile } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Program } from '#domain/work/demo/write-term.ts';
import { approaches, examApproach } from '../approaches.ts';
import type { Approach } from '../programs.ts';

const violation = (rule: string) => ({
  invariant: rule,
  bonus: false,
  message: '',
  counterexample: { seed: 1, schedule: [], violatedAt: 0, causes: [], shrunkFrom: 0, trace: { nodes: 1, events: [] } },
});

const twoStagesOf = (kata: string) =>
  findKata(kata)!.stages!.map((id, index) => ({ id, title: id, outcome: index < 2 ? 'held' : 'broken' }));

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
  const stages = kata === examApproach.kata && rules?.length ? twoStagesOf(kata) : undefined;
  const verdict = rules === null ? { kind: 'passed' } : { kind: 'failed', violations: rules.map(violation), stages };
  return {
    kata,
    language,
    source: `// ${name}\nexport {};\n`.repeat(9),
    verdict: { ...common, ...verdict } as Verdict,
  };
}

export const someApproaches: readonly Approach[] = [...approaches, examApproach].map(({ kata, solution }) => {
  const language = languageOfFile(solution);
  return {
    kata,
    language,
    solution: program(kata, language, 'solution', null),
    unfinished: program(kata, language, 'unfinished', []),
    mistakes: [1, 2, 3, 4, 5, 6].map((number) =>
      program(kata, language, `mistake ${number}`, [`rule-${number}`, ...(number > 4 ? ['shared-rule'] : [])]),
    ),
  };
});
