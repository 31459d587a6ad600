import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { judge } from '../sandbox/testing/shared-judge.ts';
import { kataFile } from './testing/commands.ts';
import { grade, scratchFile } from './testing/grading.ts';
import { javaNode, starterFile } from './testing/java-node.ts';

const kata = 'raft-election';
const running = (source: string): string => `java ${shellWord(scratchFile('Raft.java', source))}`;

describe('the Java starter @java', () => {
  test('the Java starter compiles without a warning', () => {
    // The JVM's optimising compiler would not pay off in so short a run.
    const args = [
      '-J-XX:TieredStopAtLevel=1',
      '-Xlint:all',
      '-Werror',
      '-d',
      dirname(scratchFile('none')),
      starterFile,
    ];
    expect(spawnSync('javac', args, { encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' });
  });

  test('the Java starter speaks the protocol, but does not pass @full', async () => {
    const { verdict } = await grade({ kata, command: `java ${shellWord(starterFile)}`, schedules: 6 });
    expect(verdict.kind).toBe('failed');
    expect(violationsOf(verdict).map(({ invariant }) => invariant)).toContain('election-not-late');
  });

  test('the filled-in Java starter passes with JavaScript’s trace hash @full', async () => {
    const source = readFileSync(kataFile(kata, 'solutions/plain.js'), 'utf8');
    const { traceHash } = await judge.grade({ kata, source, language: 'javascript', seed: 7 });
    const { verdict } = await grade({ kata, command: running(javaNode()) });
    expect(verdict).toMatchObject({ kind: 'passed', schedules: 400, traceHash });
  }, 600_000);

  test.each([
    ['a violation', 'votedFor = id;\n            save();', 'votedFor = id;', 'environment.send(peer, new RequestVote('],
    [
      'an exception',
      'votes.clear();',
      'if (id >= 0) throw new IllegalStateException("\\"a\\"\\n\\\\");',
      'new IllegalState',
    ],
  ])('a Java verdict names the line of %s @full', async (_, part, replacement, culprit) => {
    const source = javaNode().replace(part, () => replacement);
    const { verdict } = await grade({ kata, command: running(source), schedules: 40 });
    const { line = 0 } = verdict.kind === 'crashed' ? verdict : violationsOf(verdict)[0]!;
    expect(source.split('\n')[line - 1]).toContain(culprit);
  });
});
