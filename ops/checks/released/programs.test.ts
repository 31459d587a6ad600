// @full
/** Today's judge on the programs and folders of the released versions. prisma/testing/released/README.md lists them. */
import { execFileSync } from 'node:child_process';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { languageOfFile } from '#contract/language/languages.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { runModule, scratchFolder } from '#prisma/testing/scratch.ts';
import { releasedFile, releases } from '#prisma/testing/tables.ts';

const tar = (...args: string[]): string => execFileSync('tar', args, { encoding: 'utf8' });

describe.each(releases)('%s', (release) => {
  const archive = releasedFile(`${release}-solutions.tar.gz`);
  const paths = tar('-tzf', archive).match(/^content\/katas\/[^/]+\/solutions\/.+$/gm) ?? [];

  for (const path of paths) {
    const kata = path.split('/')[2]!;
    const language = languageOfFile(path);
    test(`the solution ${basename(path)} still passes ${kata}${language === 'go' ? ' @go' : ''}`, async () => {
      const verdict = await judge.grade({ kata, language, source: tar('-xzOf', archive, path), seed: 1 });
      expect(verdict).toMatchObject({ kind: 'passed' });
    });
  }
});

test.for(['counter', 'guest-list'])('the folder %s of format 1 is still fit to set @go', async (name) => {
  const scratch = scratchFolder();
  tar('-xzf', releasedFile('kata-format-1.tar.gz'), '-C', scratch);
  const { code, stdout } = await runModule(['ops/commands/kata.ts', 'check', join(scratch, name)], {});
  expect([code, stdout]).toEqual([0, expect.stringContaining('Fit to set')]);
});
