import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyRepository, follow, hashFiles } from '../testing/recipe.ts';
import { kata } from './grow-only-counter/kata.ts';
import { rubrics } from './grow-only-counter/rubric-key.ts';

const page = readFileSync(join(import.meta.dirname, '../../docs/develop/adding-a-kata.md'), 'utf8');
const section = (heading: string): string => page.split(/^## /m).find((text) => text.startsWith(heading))!;
const filesIn = (...path: string[]) => readdirSync(join(...path), { recursive: true, encoding: 'utf8' }).sort();

/** What the product in `copy` says about the kata. */
const described = (copy: string): unknown =>
  JSON.parse(
    execFileSync(process.execPath, ['content/testing/describe-kata.ts', kata.slug], { cwd: copy, encoding: 'utf8' }),
  );

/** A reader is following the page in this checkout, so its steps cannot be applied again. */
const alreadyFollowed = existsSync(join(import.meta.dirname, '../katas', kata.slug));

// It builds and tests a second copy of the product.
test.skipIf(alreadyFollowed)(
  '“Adding a kata” leads to a working kata, and touches only its folder and the catalogue @full',
  { timeout: 600_000 },
  () => {
    const copy = mkdtempSync(join(tmpdir(), 'dojo-recipe-'));
    onTestFinished(() => rmSync(copy, { recursive: true, force: true }));
    copyRepository(copy);
    const before = hashFiles(copy);

    for (const step of [1, 2, 3, 4, 5]) follow(section(`${step}. `), copy);
    expect(filesIn(copy, 'content/katas', kata.slug)).toEqual(filesIn(import.meta.dirname, kata.slug));

    // A kata that is still `coming` would exit cleanly too, but with its tests skipped.
    expect(follow(section('6. '), copy)).toMatch(/Tests +(\d+) passed \(\1\)/);
    expect(described(copy)).toEqual({
      explanation: kata.explanation,
      rubric: rubrics.explanation,
      laneNoun: 'Replica',
      concepts: kata.concepts,
      requirements: [],
      nextStep: '/katas/logical-clocks?start=practice',
    });

    follow(section('Extending the completion standard'), copy);
    expect(described(copy)).toMatchObject({
      requirements: [
        { number: 5, state: 'open' },
        { number: 6, title: kata.requirement!.title, state: 'met' },
      ],
      nextStep: `/explanations/${kata.slug}`,
    });

    const after = hashFiles(copy);
    const touched = Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path]);
    expect(touched.filter((path) => !path.startsWith(`content/katas/${kata.slug}/`))).toEqual(['content/catalogue.ts']);
  },
);
