import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Explained } from '#contract/job/progress.ts';
import { failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { StageResult, Verdict, Violation } from '#contract/verdict/verdict.ts';
import { RuleGuideProvider } from '../prompt/rule-links.tsx';
import { RunView } from './run-view.tsx';
import { VerdictView } from './verdict-view.tsx';

const links = { createdAt: 0, edited: 0, lineNow: (line: number) => line, onReveal: () => undefined };
const viewOf = (verdict: Verdict, explained?: Explained) => (
  <VerdictView submission="s" {...{ verdict, explained, ...links }} />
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

it('a verdict opens with the harm and its diagram, then says where the mistake starts', () => {
  const verdict = failed(
    { invariant: 'cause', message: 'A vote counted twice.', line: 23 },
    { invariant: 'other' },
    { invariant: 'harm', message: 'Two led.', harm: true, line: 99 },
  );
  const text = textOf(viewOf(verdict, { harm: { title: 'Today’s title', why: 'Writes get lost.' } }));
  expect(text).toMatch(/^ Failed [^T]* Title of harm Two led\. 1 ▣ .*Why it matters\. Writes get lost\./);
  expect(text).toMatch(
    /▣ .*Where the mistake starts Title of cause From another counterexample: A vote counted twice\. On line 23\./,
  );
  expect(text).not.toContain('line 99');
  expect(text).toContain('Other counterexamples Title of cause Title of other Rules');
});

it('a verdict names a cause only if the judge lists it before a harm', () => {
  for (const harm of [true, undefined] as const) {
    const text = textOf(viewOf(failed({ invariant: 'a', harm }, { invariant: 'b' })));
    expect(text).toMatch(/Title of a .*▣/);
    expect(text).not.toContain('Where the mistake starts');
  }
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

it('an older verdict gets its rule’s current title, or one made from a removed rule’s id', () => {
  const verdict = { ...failed({ invariant: 'kept' }, { invariant: 'since-removed' }), rules: undefined };
  const text = textOf(viewOf(verdict, { kept: { title: 'Today’s title', why: 'Because.' } }));
  expect(text).toMatch(/Today’s title It went wrong.*Other counterexamples Since removed/);
});

it('a verdict folds its seed, hashes, counts and coverage under Details', () => {
  const verdict = {
    ...failed({ invariant: 'a' }),
    seed: 4711,
    traceHash: 'feedfacefeedface',
    coverage: { Crashes: 3 },
  };
  const folded = /Schedules.*4711.*0123456789ab.*feedfacefeedface.*What these schedules covered.*Crashes/;
  expect(renderToStaticMarkup(viewOf(verdict)).split('>Details<')[1]).toMatch(folded);
  expect(textOf(viewOf(verdict))).not.toMatch(/Schedules|4711|0123456|feedface|Crashes/);
});

it('a verdict links both the harm and its cause to the prompt and to their hints', () => {
  const rules = [
    { rule: 'cause', hint: 2 },
    { rule: 'harm', hint: 4 },
  ];
  const view = viewOf(failed({ invariant: 'cause' }, { invariant: 'harm', harm: true }));
  expect(textOf(<RuleGuideProvider guide={{ kata: 'k', rules }}>{view}</RuleGuideProvider>)).toMatch(
    /Read the rule Show hint 4 .*Where the mistake starts .*Read the rule Show hint 2/,
  );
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
  expect(text).toMatch(/^ Right so far .* Process held verify not started What you have written breaks no rule\./);
  expect(text).not.toMatch(/Not for pages|went wrong|error|failure/);
  expect(renderToStaticMarkup(viewOf(verdict))).not.toContain('shu');
});

it('an untouched starter shows as not started, in a verdict and in a run', () => {
  const untouched = { ...unfinished, stages: stages('not-started') };
  for (const view of [viewOf(untouched), <RunView key="run" report={{ ...untouched, console: '' }} {...links} />]) {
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
  expect(textOf(viewOf({ ...pass, stages: stages('held') }))).toContain('Process held');
  expect(textOf(viewOf({ ...pass, stages: stages('held').slice(0, 1) }))).not.toContain('Process held');
});
