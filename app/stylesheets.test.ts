/**
 * A page loads only the stylesheets that its modules import. A missing one is easy to overlook in a browser, which
 * keeps the sheets of the pages before, so these tests read the source.
 */
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';

const app = import.meta.dirname;
const find = (pattern: string) => globSync(pattern, { cwd: app, exclude: ['_server/**', '**/*.test.*'] });
const read = (path: string) => readFileSync(join(app, path), 'utf8');
const resolve = (from: string, name: string) =>
  name.startsWith('.') ? join(dirname(from), name) : name.replace('#ui/', '_ui/').replace('#app/', '');

/** A word in a string counts as a class if it has a hyphen, or stands under a name such as `className`. */
function readModule(path: string) {
  const found = { imports: [] as string[], lazy: [] as string[], classes: [] as string[] };
  const visit = (node: ts.Node, inClass: boolean): void => {
    if (ts.isImportDeclaration(node)) {
      const { text } = node.moduleSpecifier as ts.StringLiteral;
      if (node.importClause?.phaseModifier !== ts.SyntaxKind.TypeKeyword) found.imports.push(resolve(path, text));
    } else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      found.lazy.push(...node.arguments.filter(ts.isStringLiteral).map(({ text }) => resolve(path, text)));
    } else if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)) {
      found.classes.push(...node.text.split(/\s+/).filter((word) => inClass || word.includes('-')));
    } else {
      const { name } = node as { name?: { text?: string } };
      ts.forEachChild(node, (child) => visit(child, inClass || /class(Name|es)?$/i.test(name?.text ?? '')));
    }
  };
  visit(ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest), false);
  return found;
}

/** `.a :is(.b, .c), .d` gives `.a .b`, `.a .c` and `.d`. A class in `:not()` need not be on the page, so it goes. */
function alternatives(selector: string): string[] {
  const [whole, name, list] = /:([\w-]+)\(([^()]*)\)/.exec(selector) ?? [];
  if (whole === undefined) return selector.split(',');
  return (name === 'not' ? [''] : list!.split(',')).flatMap((one) => alternatives(selector.replace(whole, ` ${one}`)));
}

/** For each selector in a sheet, the classes that it needs in order to match. */
function readSheet(path: string): string[][] {
  const css = read(path).replaceAll(/\/\*[^]*?\*\//g, '');
  // Anything indented further than a layer and a query is nested in a rule, which already names its owner.
  const selectors = css.match(/(?<=^ {0,4})[^\s@{};][^{};]*(?=\{)/gm) ?? [];
  return selectors.flatMap(alternatives).flatMap((one) => {
    const classes = one.match(/(?<=\.)[a-z][\w-]*/g);
    return classes ? [classes] : [];
  });
}

const modules = new Map(find('**/*.{ts,tsx}').map((path) => [path, readModule(path)]));
const importsOf = (sheet: string): string[] => read(sheet).match(/(?<=@import '\.\/)[^']+/g) ?? [];
const theme = ['globals.css', 'arrival.css', ...find('_ui/theme/*.css')];
const everywhere = [...theme, ...importsOf('arrival.css')];
const sheets = find('**/*.css')
  .filter((path) => !everywhere.includes(path))
  .map((path) => ({ path, selectors: readSheet(path) }));

function loadedBy(entries: string[]): Set<string> {
  const loaded = new Set(entries);
  for (const path of loaded) for (const next of modules.get(path)?.imports ?? []) loaded.add(next);
  return loaded;
}

/** A lazy module may rely on its page's sheets, but the page cannot rely on the lazy module's. */
function missingSheets(entries: string[]): string[] {
  const loaded = loadedBy(entries);
  const code = [...loaded].flatMap((path) => modules.get(path) ?? []);
  const used = new Set(code.flatMap(({ classes }) => classes));
  const missing = sheets.flatMap(({ path, selectors }) => {
    const needed = !loaded.has(path) && selectors.find((classes) => classes.every((one) => used.has(one)));
    return needed ? `${path} for .${needed.join(' .')}` : [];
  });
  const later = code.flatMap(({ lazy }) => lazy).filter((path) => modules.has(path) && !loaded.has(path));
  return [...new Set([...missing, ...later.flatMap((path) => missingSheets([...entries, path]))])];
}

test('every page loads the stylesheet of every class that it can use', () => {
  const pages = find('**/{page,error,global-error,not-found}.tsx');
  const layouts = find('**/layout.tsx');
  const missing = pages.flatMap((page) => {
    const above = layouts.filter((layout) => page.startsWith(layout.replace(/layout\.tsx$/, '')));
    return missingSheets([page, ...above]).map((sheet) => `${page} needs ${sheet}`);
  });
  expect(pages).not.toEqual([]);
  expect(missing).toEqual([]);
});

test('modules import exactly the stylesheets that do not come with the theme', () => {
  const imported = [...modules.values()].flatMap(({ imports }) => imports).filter((path) => path.endsWith('.css'));
  expect(new Set(imported)).toEqual(
    new Set(['globals.css', 'katex/dist/katex.min.css', ...sheets.map(({ path }) => path)]),
  );
});

test('the root layout loads the whole theme first', () => {
  expect(['globals.css', ...importsOf('globals.css')].toSorted()).toEqual(theme.toSorted());
  expect(modules.get('layout.tsx')!.imports[0]).toBe('globals.css');
});

test('the pages from signing in to the editor share one stylesheet', () => {
  const pages = ['(account)/sign-in/page.tsx', '(learn)/(home)/page.tsx', '(learn)/katas/[slug]/page.tsx'];
  const loaded = loadedBy(['layout.tsx', '(learn)/layout.tsx', ...pages]);
  expect(pages.filter((page) => !modules.has(page))).toEqual([]);
  expect([...loaded].filter((path) => path.endsWith('.css'))).toEqual(['globals.css']);
});
