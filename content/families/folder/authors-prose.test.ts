/** What an author wrote in kata.json and suite.ts reaches learners as it was written, apart from its code spans. */
import { afterAll, describe, expect, test } from 'vitest';
import { listingOf } from '#content/kata-definition/own-kata.ts';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { findRule, folderMaterial, stagesIn } from '#content/kata-files/material.ts';
import { parseAuthorsText } from '#content/kata-text/parse-text.ts';
import { readFolderWording } from '#content/kata-files/read-vocabulary.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { reworded, sentenceRewordings } from '#contract/language/vocabulary.ts';
import { rulesOf, violationsOf } from '#contract/verdict/verdict.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { verdictText } from '#ops/commands/grade/verdict-text.ts';
import { contractOf, starterOf } from './contracts/index.ts';
import { authorsWords } from './suite/play/authors-words.ts';
import { described } from './suite/testing/toy.ts';

const description = described({
  slug: 'prose',
  title: 'Zähler\u00adstand ab null',
  summary: 'ข้อ\u200bความ \u202bשלום',
  nodes: { min: 1, max: 1 },
  operations: { getSum: { doc: 'Beginnt bei null. `getSum` liefert `null`, getSum nicht.', reply: 'json' } },
  outputs: {},
  scenes: { once: { title: 'Von null an' } },
  rules: {
    said: {
      title: 'Bei null kommt `null`',
      headline: 'Nicht null, son\u00addern `null`',
      explanation: 'Erst null, dann `getSum`.',
    },
    plain: { title: 'Schlicht', explanation: 'Ein String.' },
    late: { title: 'המונה מתחיל באפס', explanation: '\u200fכך צריך.' },
    goal: { title: 'Ziel', explanation: 'Ein Ziel.', goal: 'Ab null mit `null`' },
  },
});

/** Only the scene breaks `goal`, so that a run gets that far if the reply is 0. */
const suite = `
import { defineSuite, say } from 'quorum-dojo/kit';

export default defineSuite({
  request: () => ({ operation: 'getSum' }),
  scenes: { once: ({ ask, nodes }) => void ask(nodes[0], { operation: 'getSum' }) },
  always: {
    said: ({ replies: [one] }) =>
      one?.value && say\`Bei null kam \${one.value} \${one}, statt \\\`null\\\` aus /dev/null: Zähler\u00adstand null \${one}.\`,
    plain: ({ replies: [one] }) => one?.value && 'Zähler\u00adstand null, nicht \`null\`: ' + one.value[1],
    goal: ({ scene }) => scene && 'Ab null.',
  },
  eventually: { late: ({ replies: [one] }) => one?.value && say\`הצומת\u200f ענה \${one}.\` },
});`;

const sources = {
  typescript: (reply: string) => `export class Node {
  constructor(private env: any) {}
  getSum(request: number) { this.env.reply(request, ${reply}); }
  receive() {}
}`,
  javascript: (reply: string) =>
    sources.typescript(reply).replace('private env: any) {', 'env) { this.env = env;').replace(': number', ''),
  python: (reply: string) => `class Node:
    def __init__(self, env): self.env = env
    def get_sum(self, request): self.env.reply(request, ${reply})
    def receive(self, sender, message): pass
`,
  go: (reply: string) => `package solution
import "dojo/prosekata"
type Node struct{ env prosekata.Env }
func NewNode(env prosekata.Env) prosekata.Node { return &Node{env} }
func (n *Node) GetSum(request int) { n.env.Reply(request, ${reply}) }
func (n *Node) Receive(from int, message any) {}
`,
};

const judge = judgeWith({ katas: [judgedFolder(description, suite)], forAuthor: true });
afterAll(() => judge.close());

describe.each([
  ['TypeScript', 'typescript', 'null', 'getSum', '[null, "a\\u200bb"]'],
  ['JavaScript', 'javascript', 'null', 'getSum', '[null, "a\\u200bb"]'],
  ['Python', 'python', 'None', 'get_sum', '[None, "a\\u200bb"]'],
  ['Go @go', 'go', 'nil', 'GetSum', '[]any{nil, "a\\u200bb"}'],
] as const)('in %s', (_, language, nothing, getSum, reply) => {
  test('the contract and the starter respell only code spans', () => {
    for (const text of [contractOf(description, language), starterOf(description, language)])
      expect(text.replaceAll(/\s+(?:(?:\/\/|\*) )?/g, ' ')).toContain(
        `Beginnt bei null. \`${getSum}\` liefert ${nothing}, getSum nicht.`,
      );
    expect(contractOf(description, language)).toContain('Zählerstand ab null.');
    expect(contractOf(description, language)).toContain(`- Bei null kommt \`${nothing}\`.`);
  });

  test('so do the rules and the goals', () => {
    const empty = parseAuthorsText('prompt.md', '');
    const material = folderMaterial({ description, prompt: empty, opening: empty, hints: [], steps: [] });
    expect(findRule(material, 'said', language)).toMatchObject({
      title: `Bei null kommt \`${nothing}\``,
      headline: `Nicht null, son\u00addern \`${nothing}\``,
      explanation: `Erst null, dann \`${getSum}\`.`,
    });
    expect(stagesIn(material, language).at(-1)!.title).toBe(`Ab null mit ${nothing}`);
  });

  test('a verdict respells values and code spans, and its citations follow @slow', async () => {
    const verdict = await judge.grade({
      kata: 'prose',
      language,
      source: sources[language](reply),
      seed: 1,
      schedules: 5,
    });
    const broken = new Map(violationsOf(verdict).map((violation) => [violation.invariant, violation]));
    const { headline, message, counterexample } = broken.get('said')!;
    const [time] = /at [\d.]+ ms/.exec(message)!;
    const first = `Bei null kam [${nothing},"a\u200bb"] ${time}`;
    const second = `${first}, statt \`${nothing}\` aus /dev/null: Zählerstand null ${time}`;
    expect(message).toBe(`${second}.`);
    expect(counterexample.cited).toEqual([first.length, second.length]);
    expect(counterexample.trace.spelling === undefined).toBe(nothing === 'null');
    expect(headline).toBe(`Nicht null, son\u00addern \`${nothing}\``);
    expect(rulesOf(verdict)![0]!.title).toBe(`Bei null kommt \`${nothing}\``);
    expect(visibleText(broken.get('plain')!.message)).toBe(`Zählerstand null, nicht \`${nothing}\`: a⟨U+200B⟩b`);
    expect(broken.get('late')!.message).toMatch(/^הצומת ענה at [\d.]+ ms\.\nThe time ran out/);
    expect(JSON.stringify(verdict)).not.toMatch(/[\ufdd0\ufdd1]/);
    expect(verdictText(verdict, { colours: false })).toContain(`Nicht null, sondern \`${nothing}\` (said)`);
  });

  test('a run keeps the title of a scene @slow', async () => {
    expect(await judge.run({ kata: 'prose', language, source: sources[language]('0') })).toMatchObject({
      summary: { message: 'In the scene “Von null an”: Ab null. Submit to see that execution.' },
    });
  });
});

test.each(['python', 'go', 'protocol'] as const)(
  'no phrase of the vocabulary for %s changes an author’s words',
  (dialect) => {
    const wording = readFolderWording(description, dialect);
    for (const phrase of Object.keys(wording.sentences).filter((one) => !one.includes('`'))) {
      const words = `Ein " und ", ${phrase} und \`/dev/null\``;
      const marked = authorsWords()(words);
      expect(reworded(marked, sentenceRewordings(marked, wording))).toBe(words);
    }
  },
);

test('a listing shows no code point for a soft hyphen or a word break, and leaves no direction open', () => {
  expect(listingOf(description)).toMatchObject({ title: 'Zählerstand ab null', summary: 'ข้อ\u200bความ שלום' });
});
