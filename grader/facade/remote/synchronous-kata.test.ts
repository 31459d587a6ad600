// @slow
import { readFileSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { tinyLog, tinyLogFile } from '#content/testing/tiny-log/judged.ts';
import { languageOfFile } from '#contract/language/languages.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { gradeProgram } from '#grader/exec/grade-program.ts';
import { wrapping } from '#grader/exec/testing/commands.ts';
import { toolchainFolder } from '#grader/sandbox/go/toolchain/find-toolchain.ts';
import { buildToolchain } from '#grader/sandbox/go/toolchain/index.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { findGo } from '#ops/build/find-go.ts';

const timeout = 600_000;
const judge = judgeWith({ katas: [tinyLog] });
afterAll(() => judge.close());

const sourceOf = (file: string, ...edits: Edit[]): string =>
  applied(edits, readFileSync(tinyLogFile(`solutions/${file}`), 'utf8'));

const grade = (file: string, ...edits: Edit[]) =>
  judge.grade({ kata: tinyLog.slug, language: languageOfFile(file), source: sourceOf(file, ...edits), seed: 7 });

async function passOfJavaScript(): Promise<object> {
  const { events, traceHash } = await grade('replica.js');
  return { kind: 'passed', events, traceHash };
}

const lineOf = (file: string, edit: Edit): number =>
  sourceOf(file, edit)
    .split('\n')
    .findIndex((line) => line.includes(edit[1] as string)) + 1;

interface Mistakes {
  /** Each error with the edit that causes it. */
  crashes: [error: RegExp, edit: Edit][];
  forgetsTheLog: Edit;
}

function testLanguageOf(file: string, { crashes, forgetsTheLog }: Mistakes): void {
  test(`${file} passes with JavaScript’s trace hash`, { timeout }, async () => {
    expect(await grade(file)).toMatchObject(await passOfJavaScript());
  });

  test.each(crashes)(`the verdict on ${file} names the line of the error %s`, { timeout }, async (error, edit) => {
    const line = lineOf(file, edit);
    expect(await grade(file, edit)).toMatchObject({ kind: 'crashed', error: expect.stringMatching(error), line });
  });

  test(`${file} breaks a rule if its fields are wrong after a restart`, { timeout }, async () => {
    expect(violationsOf(await grade(file, forgetsTheLog))).toMatchObject([{ invariant: 'log-survives' }]);
  });
}

describe('in Python', () => {
  testLanguageOf('replica.py', {
    crashes: [
      [/IndexError/, ['message.last_index', 'self.log[message.last_index].term']],
      [/is no peer/, ['send(sender,', 'send(self.env.id,']],
    ],
    forgetsTheLog: ['saved.log', '[]'],
  });
});

describe('in Go @go @full', () => {
  // This toolchain has a folder of its own, and serves no other kata.
  beforeAll(async () => {
    const go = await findGo(() => undefined, { usesModuleProxy: false });
    await buildToolchain(go.executable, [tinyLog]);
    return () => rmSync(toolchainFolder([tinyLog.go]), { recursive: true });
  }, timeout);

  testLanguageOf('replica.go', {
    crashes: [
      [/index out of range/, ['message.LastIndex', 'r.Log[message.LastIndex].Term']],
      [/is no peer/, ['Send(from,', 'Send(r.env.ID,']],
      [/\bLead\b/, ['r.CurrentTerm = term', '<-make(chan int)']],
    ],
    forgetsTheLog: ['r.Persistent = *saved', 'r.CurrentTerm = saved.CurrentTerm'],
  });

  test('a message may be a pointer, and a sleeping goroutine does no harm', { timeout }, async () => {
    const verdict = await grade(
      'replica.go',
      ['"fmt"', '"fmt"; "time"'],
      ['r.env.Send(peer, ', 'go time.Sleep(time.Second); r.env.Send(peer, &'],
    );
    expect(verdict).toMatchObject(await passOfJavaScript());
  });
});

test('a local program passes with JavaScript’s trace hash', { timeout }, async () => {
  const command = wrapping(tinyLog.slug, tinyLogFile('solutions/replica.js'));
  const { verdict } = await gradeProgram({ kata: tinyLog, command, wording: { sentences: {}, spelling: {} }, seed: 7 });
  expect(verdict).toMatchObject(await passOfJavaScript());
});
