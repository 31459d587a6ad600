/** Groups, wrong clocks, scenes and costs mean the same in every language. @slow */
import { afterAll, describe, expect, test } from 'vitest';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { rulesOf, type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import { gradeProgram } from '#grader/exec/grade-program.ts';
import { wrapping } from '#grader/exec/testing/commands.ts';
import { scratchFile } from '#grader/exec/testing/grading.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { programRequestOf } from '#ops/commands/grade/exec.ts';
import { gossip, rollCall } from './testing/additions.ts';

type Example = typeof gossip;

const throng: Example = {
  ...gossip,
  description: { ...gossip.description, slug: 'loud-throng', scenes: { crowd: { title: 'A throng', nodes: 32 } } },
  go: gossip.go.replaceAll('loudgossip', 'loudthrong'),
};

const judged = ({ description, suite }: Example) => judgedFolder(description, suite);
const judge = judgeWith({ katas: [rollCall, gossip, throng].map(judged), forAuthor: true });
afterAll(() => judge.close());

describe.each([
  ['TypeScript', 'typescript'],
  ['JavaScript', 'javascript'],
  ['Python', 'python'],
  ['Go @go', 'go'],
  ['any language', 'exec'],
] as const)('in %s', (_, language) => {
  async function grade(example: Example): Promise<Verdict> {
    const request = { kata: example.description.slug, seed: 1, schedules: 20 };
    const source = example[language === 'python' || language === 'go' ? language : 'javascript'];
    if (language !== 'exec') return judge.grade({ ...request, language, source });
    const command = wrapping(request.kata, scratchFile('solution.mjs', source));
    return (await gradeProgram(programRequestOf({ ...request, command }, judged(example)))).verdict;
  }

  test('a node without operations knows the groups, and its timers follow its wrong clock', async () => {
    const verdict = await grade(rollCall);
    const outcomes = Object.fromEntries(rulesOf(verdict)!.map(({ id, outcome }) => [id, outcome]));
    expect(outcomes).toEqual({ groups: 'held', timers: 'held', offset: 'broken', rate: 'broken' });
  });

  test('25 nodes cost what their JSON does, and a byte more for each of Go’s labels', async () => {
    const rumour = { text: 'café <😀>', heard: [1, 2] };
    const bytes = (value: object): number => Buffer.byteLength(JSON.stringify(value)) + (language === 'go' ? 2 : 0);
    expect(await grade(gossip)).toMatchObject({
      kind: 'passed',
      budgets: [
        { rule: 'messages', used: 24 },
        { rule: 'sent', used: 24 * bytes({ type: 'gossip', rumour }) },
        { rule: 'stored', used: 25 * bytes({ rumour }) },
      ],
    });
  });

  test('the largest scene runs too, and breaks the budget', async () => {
    const broken = violationsOf(await grade(throng)).find(({ invariant }) => invariant === 'messages');
    expect(broken?.budget?.nodes.map(({ used }) => used)).toEqual(Array(32).fill(31));
  });
});
