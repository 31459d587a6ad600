/**
 * Rules that hold for the whole interface, checked in its source so that they also cover pages that no browser test
 * opens.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';

const app = join(import.meta.dirname, '..');
const files = globSync('**/*.{ts,tsx}', { cwd: app, exclude: ['_server/**', '**/*.test.*'] }).map((path) => ({
  path,
  text: readFileSync(join(app, path), 'utf8'),
}));
const filesWith = (pattern: RegExp) => files.filter(({ text }) => pattern.test(text)).map(({ path }) => path);

function openingTags(path: string, text: string): string[] {
  const source = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  const tags: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isJsxOpeningLikeElement(node)) tags.push(node.getText(source));
    ts.forEachChild(node, visit);
  };
  visit(source);
  return tags;
}

/**
 * Code, keys and quotations by their element; ids, rule names and state by their class; Monaco's containers by their
 * data attribute.
 */
const verbatim = [
  /^<(code|pre|kbd|samp|blockquote)\b/,
  /^<(?:[a-z]|Link\b)[^<]*className=[^=]*(=== [^=]*)?["'` ](font-mono|inspector|proof)["'` ]/,
  /^<div[^<]* data-(editor|diff|source)=/,
];

test('a browser’s translator leaves code, keys, ids, rule names, state and quotations alone', () => {
  const unmarked = files.flatMap(({ path, text }) =>
    openingTags(path, text)
      .filter((tag) => verbatim.some((pattern) => pattern.test(tag)) && !/\stranslate=/.test(tag))
      .map((tag) => `${path}: ${tag}`),
  );
  expect(unmarked, 'Add translate="no"').toEqual([]);
});

/** A file's strings and JSX text, apart from single words, which are ids, paths or classes. */
function phrases(path: string, text: string): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node) || ts.isJsxText(node)) found.push(node.text);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, text, ts.ScriptTarget.Latest));
  return found.filter((one) => /\s|^[A-Z]/.test(one)).map((one) => one.trim());
}

test('the viewer, the players and comments speak of events, and of a step only if it is a lesson’s', () => {
  const steps = files
    .filter(({ path }) =>
      /^_ui\/(execution|opening|conversation|shell)\/|\/(_opening|submissions|break-it)\//.test(path),
    )
    .flatMap(({ path, text }) => phrases(path, text))
    .filter((phrase) => /\bsteps?\b(?! through|-)/i.test(phrase));
  // The viewer also shows the example of a lesson's step: "Step 3 at work".
  expect(steps.toSorted()).toEqual([
    'A short execution that shows what this step added.',
    'Passed step',
    'Passed step',
    'Step',
  ]);
});

test('every event stream closes in a hidden tab, because only `followStream` opens one', () => {
  expect(filesWith(/new EventSource/)).toEqual(['_ui/browser/event-stream.ts']);
});

test('no listener compares a key with a character itself, which would fail on other keyboard layouts', () => {
  expect(filesWith(/\.key(\.to\w+Case\(\))? [!=]== ['"]\S['"]/), 'Use shortcutOf').toEqual([]);
});

test('no page is streamed behind a placeholder, which would never go away without JavaScript', () => {
  expect(files.map(({ path }) => path).filter((path) => path.endsWith('loading.tsx'))).toEqual([]);
});

test('no selector makes the browser search a whole page, or the siblings of every element', () => {
  const costly = /(html|:root):has\((?!>)| ~ (\*|:is\()/;
  const sheets = globSync('**/*.css', { cwd: app });
  expect(sheets.filter((path) => costly.test(readFileSync(join(app, path), 'utf8')))).toEqual([]);
});
