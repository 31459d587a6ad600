import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Explained } from '#contract/job/progress.ts';
import { earning, failedAt, failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { StageResult, Verdict, Violation } from '#contract/verdict/verdict.ts';
import { InstructorNotes } from '../announcement/notes-on.tsx';
import { RuleGuideProvider } from '../prompt/rule-links.tsx';
import { RunView } from './run-view.tsx';
import { VerdictView } from './verdict-view.tsx';
import { markerOf } from './words.ts';

const links = { createdAt: 0, edited: 0, lineNow: (line: number) => line, onReveal: () => undefined };
const viewOf = (verdict: Verdict, explained?: Explained) => (
  <VerdictView submission="s" verdict={verdict} explained={explained} {...links} />
);
/** Its words, with ▣ for a diagram, and without what is folded. */
const textOf = (view: ReactElement): string =>
  renderToStaticMarkup(view)
    .replace(/<svg class="st st-mini" .*?<\/svg>/g, '▣')
    .replace(/<details class="verdict-fold">(<summary.*?<\/summary>).*?<\/details>/g, '$1')
    .replace(/<svg.*?<\/svg>|<\/?(code|b|button)\b[^>]*>/g, '')
    .replace(/(<[^>]+>|\s)+/g, ' ');

function failed(...violations: (Partial<Violation> & { invariant: string })[]): Extract<Verdict, { kind: 'failed' }> {
  const ids = violations.map(({ invariant }) => invariant);
  const verdict = failedWith(
    ids.map((id) => ruleThat('broken', id)),
    ids,
  );
  return { ...verdict, violations: verdict.violations.map((one, place) => ({ ...one, ...violations[place] })) };
}

/** In Raft's pictures, the second timer is idle and left out. So would the third be, if the cause did not cite it. */
const caused = { ...failedAt(1, ['other', 'cause', 'harm'], [ruleThat('broken', 'unshown')]), kata: 'raft-election' };
const events = [0, 1, 2, 3].map((at) => ({ at, node: 0, kind: 'timer' as const, state: {} }));
caused.violations[2] = {
  ...caused.violations[2]!,
  message: 'Two led.',
  line: 99,
  cause: {
    invariant: 'cause',
    headline: 'A vote counted twice',
    message: 'It came, and won.',
    causes: [2, 3],
    cited: [7, 16],
    line: 23,
  },
  counterexample: {
    ...caused.violations[2]!.counterexample,
    causes: [3],
    cited: [7],
    violatedAt: 3,
    trace: { nodes: 1, events },
  },
};

it('a verdict shows its stages, the last edit and one mistake, and has one fold for the rest', () => {
  const view = <VerdictView submission="s" verdict={caused} changes={[{ kind: 'gained', what: 'Calm' }]} {...links} />;
  const text = textOf(view);
  expect(text).toMatch(
    /^ 1 of 3 stages passed .* Calm passed Crashes broken Restarts to come Now passes: Calm Headline of harm /,
  );
  expect(text).toMatch(/Step through V Details 2 more counterexamples $/);
  expect(text).not.toMatch(/Failed|other|unshown/);
  expect(renderToStaticMarkup(view).match(/<details/g)).toHaveLength(1);
});

it('a cause numbers its events in the picture of its harm, and names the only line', () => {
  expect(textOf(viewOf(caused))).toContain(
    'Two led 1 . Cause: A vote counted twice It came 2 , and won 1 . On line 23. ▣',
  );
  expect(renderToStaticMarkup(viewOf(caused)).match(/(?<=Cause \d, event )\d/g)).toEqual(['2', '1', '2']);
  expect(markerOf(caused)).toEqual({ line: 23, message: 'A vote counted twice. It came, and won.' });
});

it('an older verdict opens with its harm, and guesses no cause', () => {
  const text = textOf(viewOf(failed({ invariant: 'a' }, { invariant: 'b', harm: true })));
  expect(text).toMatch(/^ Failed .*Broke “Title of b” .*▣/);
  expect(text).not.toMatch(/Cause|Title of a/);
});

it('a verdict shows each of its instructors’ notes once, and folds none', () => {
  const rules = ['cause', 'harm', 'other', 'unshown'];
  const notes = rules.map((rule) => ({ rule, cohort: 'Autumn', text: `Note on ${rule}` }));
  const text = textOf(<InstructorNotes value={notes}>{viewOf(caused)}</InstructorNotes>);
  expect(text.match(/(?<=Note on )\w+/g)).toEqual(rules);
  expect(text).toContain('Headline of other Note on other');
});

it('a verdict names no line if the judge knows only the function', () => {
  const text = textOf(viewOf(failed({ invariant: 'a', within: 'receive' })));
  expect(text).toContain('In receive.');
  expect(text).not.toContain('line');
});

it('a verdict says that a function’s line is only where it starts', () => {
  const text = textOf(viewOf(failed({ invariant: 'a', within: 'Receive', line: 7 })));
  expect(text).toContain('In Receive, which starts on line 7.');
});

it('an older verdict gets its rule’s current headline, or one made from a removed rule’s id', () => {
  const verdict = { ...failed({ invariant: 'kept' }, { invariant: 'since-removed' }), rules: undefined };
  const view = viewOf(verdict, { kept: { title: 'Today’s title', headline: 'Today’s headline', why: 'Because.' } });
  expect(textOf(view)).toMatch(/Today’s headline It went wrong.*Why it matters\. Because\./);
  expect(renderToStaticMarkup(view)).toContain('Broke “Since removed”');
});

it('a verdict folds its seed, hashes, counts and coverage under Details', () => {
  const verdict = {
    ...failed({ invariant: 'a' }),
    seed: 4711,
    traceHash: 'feedfacefeedface',
    coverage: { Crashes: 3 },
  };
  const folded = /Executions.*4711.*0123456789ab.*feedfacefeedface.*What these executions covered.*Crashes/;
  expect(renderToStaticMarkup(viewOf(verdict)).split('>Details<')[1]).toMatch(folded);
  expect(textOf(viewOf(verdict))).not.toMatch(/Executions|4711|0123456|feedface|Crashes/);
});

it('a verdict offers only the hint of the cause', () => {
  const rules = [
    { rule: 'cause', hint: 2 },
    { rule: 'harm', hint: 4 },
  ];
  const text = textOf(
    <RuleGuideProvider guide={{ kata: 'k', rules, hints: 4, stepHints: [] }}>{viewOf(caused)}</RuleGuideProvider>,
  );
  expect(text.match(/Show hint \d/g)).toEqual(['Show hint 2']);
});

const stages = (first: StageResult['outcome']): StageResult[] => [
  { id: 'process', title: '`Process`', outcome: first },
  { id: 'verify', title: '`verify`', outcome: 'not-started' },
];
const { violations: _none, ...base } = failedWith([ruleThat('held', 'a')], []);
const unfinished = { ...base, kind: 'crashed', error: 'Not for pages', unfinished: true } as const;

it.each<Verdict>([
  { ...unfinished, stages: stages('held') },
  { ...failedWith([], ['not-started']), unfinished: true, stages: stages('held') },
])('a correct first stage alone shows as good news, although the verdict’s kind is $kind', (verdict) => {
  const text = textOf(viewOf(verdict));
  expect(text).toMatch(/^ Right so far .* Process passed verify not started What you have written breaks no rule\./);
  expect(text).not.toMatch(/Not for pages|went wrong|error|failure/);
  expect(renderToStaticMarkup(viewOf(verdict))).not.toContain('shu');
});

it('an untouched starter shows as not started, in a verdict and in a run', () => {
  const untouched = { ...unfinished, stages: stages('not-started') };
  for (const view of [
    viewOf(untouched),
    <RunView key="run" stepThrough={null} report={{ ...untouched, console: '' }} {...links} />,
  ]) {
    expect(textOf(view)).toMatch(/^ Not started .*Process and verify are not started\./);
    expect(renderToStaticMarkup(view)).not.toMatch(/shu|Not for pages/);
  }
});

it('a verdict still shows a real error if another stage is not started', () => {
  const verdict = { ...unfinished, unfinished: undefined, error: 'TypeError', stages: stages('broken') };
  expect(textOf(viewOf(verdict))).toMatch(/^ Runtime error .* Process broken verify not started TypeError/);
});

it('a partial pass says which part it covers', () => {
  const pass = passedWith([ruleThat('held', 'a')]);
  expect(textOf(viewOf({ ...pass, part: 'process' }))).toContain('This pass covers the clock rules only.');
  expect(textOf(viewOf(pass))).not.toContain('covers');
});

it('a verdict with a single stage has no row of stages', () => {
  const pass = passedWith([ruleThat('held', 'a')]);
  expect(textOf(viewOf({ ...pass, stages: stages('held') }))).toContain('Process passed');
  expect(textOf(viewOf({ ...pass, stages: stages('held').slice(0, 1) }))).not.toContain('Process passed');
});

it('a verdict explains a stage that earns its share although it is broken', () => {
  const text = textOf(viewOf(earning(2, failedAt(1, ['order']))));
  expect(text).toMatch(/Crashes broken.*Where partial credit applies, it counts 2 of 3 stages, up to “.*even with a/);
  expect(textOf(viewOf(earning(1, failedAt(1, ['order']))))).not.toContain('partial credit');
  expect(textOf(viewOf(failedAt(1, ['order'])))).not.toContain('partial credit');
});
