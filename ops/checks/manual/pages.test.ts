import { existsSync, globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { addresses as served } from '#contract/access/addresses.ts';
import { root } from '#ops/build/root.ts';
import { commandsOf, excused } from './testing/commands.ts';
import { anchorsOf, blocksOf, captures, codeIn, pages, proseOf, tableOf, textOf } from './testing/pages.ts';

const scripts = Object.keys(JSON.parse(textOf('package.json')).scripts);
const siteFiles = globSync('app/**/*.{ts,tsx}', { cwd: root }).filter((file) => !file.includes('.test.'));
// An assignment's form takes its labels from the terms.
const siteText = [...siteFiles, 'content/course/terms.ts'].map(textOf).join('\n');
const routes = Object.keys(served)
  .map((address) => address.split(' ').at(-1)!)
  .map((route) => new RegExp(`^${route.replace(/\[.+?\]/g, '[^/]+')}$`));

const manual = pages.filter((page) => page.startsWith('docs/'));

/** As `wc -w` counts them. */
const wordsOf = (page: string): number => textOf(page).trim().split(/\s+/).length;
const linkedPages = (page: string, text = proseOf(page)): string[] =>
  captures(text, /\]\(([\w./-]+\.md)/g).map((path) => join(dirname(page), path));

describe.each(pages)('%s', (page) => {
  test('the page links only to files and headings that exist', () => {
    const targets = captures(proseOf(page), /(?:\]\(|(?:src|href)=")(?!https?:)([^)"\s]+)/g);
    const broken = targets.filter((target) => {
      const [path, anchor] = target.split('#');
      const file = path ? join(dirname(page), path) : page;
      return !existsSync(join(root, file)) || (anchor !== undefined && !anchorsOf(file).includes(anchor));
    });
    expect(broken).toEqual([]);
  });

  test('the page names only files that exist', () => {
    const paths = codeIn(proseOf(page)).filter((code) =>
      /^(app|content|contract|docs|domain|e2e|grader|ops|prisma|worker)\/\S*$/.test(code),
    );
    // Capitals are placeholders, such as SLUG.
    const exists = (path: string) =>
      existsSync(join(root, path)) || globSync(path.replace(/[A-Z]{2,}/g, '*'), { cwd: root }).length > 0;
    expect(paths.filter((path) => !exists(path))).toEqual([]);
  });

  test('the page names only npm scripts that exist', () => {
    const named = captures(textOf(page), /npm run (?:--silent )?([a-z0-9:-]+)/g);
    expect(named.filter((name) => !scripts.includes(name))).toEqual([]);
  });

  test('the page names only addresses that the site serves', () => {
    const addresses = codeIn(proseOf(page)).filter((code) => /^\/(?!etc\/|var\/|proc\b)\S*\w$/.test(code));
    expect(addresses.filter((address) => !routes.some((route) => route.test(address)))).toEqual([]);
  });

  test('the page quotes only labels that the interface has', () => {
    // Bold text that ends in a full stop heads a paragraph.
    const labels = captures(proseOf(page), /\*\*(.+?)\*\*/g).filter((label) => !label.endsWith('.'));
    const isShown = (label: string) =>
      new RegExp(`(^|[>'"\`}]) *${label.replace('?', '[?]')} *($|[<'"\`{])`, 'm').test(siteText);
    expect(labels.filter((label) => !isShown(label))).toEqual([]);
  });

  test('the page leaves no placeholder to fill in', () => {
    expect(proseOf(page)).not.toMatch(/(^|^- |` )[A-Z]{4,}$/m);
  });

  test('the page has at most 2,000 words, no date and no issue number', () => {
    expect(wordsOf(page)).toBeLessThanOrEqual(2_000);
    // An incident's slug may end in its date.
    expect(textOf(page)).not.toMatch(/(?<![\w-])20\d\d-\d\d-\d\d|\bissue #?\d|\s#\d/i);
  });
});

test('only the table of formats names commits, and each of them once', () => {
  // A link may pin another project's source. A hash mixes digits and letters, unlike a number or a word.
  const commitsIn = (text: string) =>
    captures(text.replace(/https:\/\/\S+/g, ''), /\b(?=[a-f]*\d)(?=\d*[a-f])([\da-f]{7,40})\b/g);
  const released = tableOf('docs/reference/formats.md', 'Releases').flatMap(([, commit]) => codeIn(commit));
  expect(pages.flatMap((page) => commitsIn(textOf(page)).map((commit) => [page, commit]))).toEqual(
    [...new Set(released)].map((commit) => ['docs/reference/formats.md', commit]),
  );
});

test('the manual has at most 33 pages and 38,000 words, with the README', () => {
  const counted = ['README.md', ...manual];
  expect(counted.length).toBeLessThanOrEqual(33);
  expect(counted.reduce((sum, page) => sum + wordsOf(page), 0)).toBeLessThanOrEqual(38_000);
});

test('the README shows the register’s whole suite, apart from its named mistakes', () => {
  const judging = textOf('content/katas/quorum-register/suite.ts').replace(/^ {2}mistakes: \{\n[^]*?^ {2}\},\n/m, '');
  expect(blocksOf('README.md', 'ts')).toEqual([judging]);
});

test('the README’s commands begin at npm start, and have nothing to fill in', () => {
  const lines = commandsOf('README.md').map(({ line }) => line);
  expect(lines[0]).toBe('npm start');
  expect(lines.filter((line) => /\b[A-Z]{3,}\b/.test(line))).toEqual([]);
});

test('the README ends in one entrance per folder, which links to the rest of that folder', () => {
  const entrances = linkedPages('README.md', textOf('README.md').split('\n\n').at(-1));
  expect(entrances).toHaveLength(5);
  const reached = entrances.flatMap((entrance) =>
    [entrance, ...linkedPages(entrance)].filter((page) => dirname(page) === dirname(entrance)),
  );
  expect([...new Set(reached)].toSorted()).toEqual(manual);
});

test('comments and messages name only pages that exist', () => {
  const sources = ['{app,content,contract,domain,e2e,grader,ops,prisma,worker}/**/*.{ts,tsx,cjs}', 'ops/deploy/*.*'];
  const files = globSync([...sources, 'Dockerfile', 'compose.yaml'], { cwd: root, exclude: ['**/generated'] });
  const named = files.flatMap((file) => captures(textOf(file), /(?<!\w\/)\b(docs\/[\w/-]+\.md)/g));
  expect(named.filter((page) => !manual.includes(page))).toEqual([]);
});

test('the manual mentions every npm script', () => {
  const named = captures(pages.map(textOf).join('\n'), /npm (?:run (?:--silent )?)?([a-z0-9:-]+)/g);
  expect(scripts.filter((name) => !named.includes(name))).toEqual([]);
});

test('the list of skipped commands names only commands that the manual has', () => {
  const commands = pages.flatMap(commandsOf);
  expect(excused.filter(({ command }) => !commands.some(({ line }) => command.test(line)))).toEqual([]);
});
