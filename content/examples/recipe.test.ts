import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyRepository, follow } from '../testing/recipe.ts';
import { kata } from './grow-only-counter/kata.ts';

const page = readFileSync(join(import.meta.dirname, '../../docs/adding-a-kata.md'), 'utf8');
const step = (number: number): string => page.split(/^## /m).find((section) => section.startsWith(`${number}. `))!;
const filesIn = (...path: string[]) => readdirSync(join(...path), { recursive: true, encoding: 'utf8' }).sort();

/** A reader is following the page in this checkout, so its steps cannot be applied again. */
const alreadyFollowed = existsSync(join(import.meta.dirname, '../katas', kata.slug));

test.skipIf(alreadyFollowed)(
  'the steps in “Adding a kata” lead to an open kata that passes its content contract',
  { timeout: 600_000 },
  () => {
    const copy = mkdtempSync(join(tmpdir(), 'dojo-recipe-'));
    onTestFinished(() => rmSync(copy, { recursive: true, force: true }));
    copyRepository(copy);

    for (const number of [1, 2, 3, 4]) follow(step(number), copy);
    expect(filesIn(copy, 'content/katas', kata.slug)).toEqual(filesIn(import.meta.dirname, kata.slug));

    // A kata that is still `coming` would exit cleanly too, but without a test per mutant.
    const [, passed] = /Tests +(\d+) passed \(\1\)/.exec(follow(step(5), copy)) ?? [];
    expect(Number(passed)).toBeGreaterThan(30);
  },
);
