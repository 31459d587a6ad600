/** Checks the imports of the given folders and files against .dependency-cruiser.mjs and rules.ts, in one reading. */
import { readFileSync } from 'node:fs';
import { cruise, format, type ICruiseResult, type IModule } from 'dependency-cruiser';
import extractOptions from 'dependency-cruiser/config-utl/extract-depcruise-options';
import { folderCircles, longClimbs, type Module, serverCodeInBrowsers } from './rules.ts';

const isOurs = (path: string): boolean => /\.(tsx?|cjs)$/.test(path) && !path.includes('node_modules/');

const moduleOf = ({ source, dependencies }: IModule): Module => ({
  path: source,
  directive: /^'(use client|use server)';/m.exec(readFileSync(source, 'utf8'))?.[1],
  imports: dependencies
    .filter(({ resolved }) => isOurs(resolved))
    .map(({ module, resolved, dependencyTypes }) => ({
      specifier: module,
      path: resolved,
      typeOnly: dependencyTypes.includes('type-only'),
    })),
});

const options = await extractOptions('./.dependency-cruiser.mjs');
const graph = (await cruise(process.argv.slice(2), options, options.enhancedResolveOptions)).output as ICruiseResult;
const modules = graph.modules.filter(({ source, couldNotResolve }) => isOurs(source) && !couldNotResolve).map(moduleOf);
const findings = [longClimbs, folderCircles, serverCodeInBrowsers].flatMap((rule) => rule(modules));
if (graph.summary.error > 0) findings.push((await format(graph, { outputType: 'err' })).output as string);
for (const finding of findings) console.error(finding);
process.exitCode = findings.length > 0 ? 1 : 0;
