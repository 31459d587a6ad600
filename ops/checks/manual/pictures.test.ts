import { globSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '#ops/build/root.ts';
import { pictureNames } from '#ops/commands/pictures/tours.ts';
import { captures, pages, proseOf } from './testing/pages.ts';

const taken = pictureNames.map((name) => `docs/pictures/${name}.png`).sort();

test('the manual shows exactly the pictures that `npm run pictures` takes', () => {
  const shown = pages.flatMap((page) =>
    captures(proseOf(page), /(?:!\[.*?\]\(|src=")([^)"]+)/g).map((file) => join(dirname(page), file)),
  );
  expect([...new Set(shown)].sort()).toEqual(taken);
  expect(globSync('docs/**/*.png', { cwd: root }).sort()).toEqual(taken);
});

test('every picture has a description and takes at most 120 kB', () => {
  expect(pages.filter((page) => proseOf(page).includes('![]'))).toEqual([]);
  expect(taken.filter((file) => statSync(join(root, file)).size > 120_000)).toEqual([]);
});
