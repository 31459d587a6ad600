/** A deep bug's counterexample is a story that a person can follow. @full */
import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { verdictText } from '#ops/commands/grade/verdict-text.ts';
import { searchFolders, searchInputs } from './search-inputs.ts';

const folder = searchFolders['cas-store']!;
const { description, suite } = parseFolder(readFolder(folder));
const kata = judgedFolder(description, suite);

function grade(file: string, more: object) {
  const { language, source } = searchInputs(folder).find((input) => input.file === file)!;
  return judge.on(kata).grade({ kata: description.slug, language, source, ...more });
}

test.each([1, 2])('with seed %i, Figure 8 shrinks to a story that replays, and is printed whole', async (seed) => {
  const verdict = await grade('raft-figure-8.js', { seed });
  const { invariant, counterexample } = violationsOf(verdict)[0]!;
  const { trace, schedule } = counterexample;
  expect(trace.nodes).toBe(3);
  expect(trace.events.length).toBeLessThanOrEqual(45);

  const text = verdictText(verdict, { colours: false });
  const elections = trace.events.filter(({ message, sent }) => message?.type === 'voted' && sent);
  expect(elections.length).toBeGreaterThanOrEqual(4);
  expect(text.match(/receive voted .*\n +sends append/g)).toHaveLength(elections.length);
  expect(text).not.toMatch(/not shown|similar event/);

  const replay = { seed: counterexample.seed, schedule, invariant };
  const [again] = violationsOf(await grade('raft-figure-8.js', { seed, replay }));
  expect(again!.counterexample.trace.events).toEqual(trace.events);
  expect(await grade('raft.js', { seed, replay })).toMatchObject({ kind: 'passed' });
});
