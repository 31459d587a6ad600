/**
 * Copies every coding kata's rule descriptions and stages into content/generated, where the site reads them through
 * content/kata-files. Its argument is the folder that stands in for content/generated meanwhile.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { catalogue, judgedKatas } from '#content/catalogue.ts';
import { findTrackId } from '#content/kata-definition/tracks.ts';
import { findDescription } from '#content/kata-files/find-description.ts';
import { folderRules } from '#content/kata-files/folder-texts.ts';
import { rulesSchema, type RuleWords } from '#content/kata-files/read-rules.ts';
import { stageNamesSchema } from '#content/kata-files/read-stages.ts';
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import { allStages } from '#contract/folder/stages.ts';
import { root } from './root.ts';
import { readWild } from './texts/katas.ts';
import { moduleSource } from './texts/modules.ts';
import { writeWordList } from './write-word-list.ts';

const content = join(root, 'content');
const suiteFile = (kata: string, file = ''): string => join(content, 'katas', kata, 'suite', file);
const load = (path: string): Promise<object> => import(path) as Promise<object>;

const described = z.object({
  id: z.string(),
  title: z.string(),
  headline: z.string().optional(),
  explanation: z.string(),
  source: z.string(),
});
const describedIn = (exported: unknown[]) => exported.flatMap((value) => described.safeParse(value).data ?? []);
/** A suite lists ids, and static checks list the rules themselves. */
const ruleId = z.union([z.string(), z.object({ id: z.string() }).transform(({ id }) => id)]);
const listed = z.object({ default: z.object({ rules: z.array(ruleId) }) });
const staged = z.object({ default: z.object({ stages: stageNamesSchema.default([]) }) });

await runCommand(async () => {
  const katas = judgedKatas.map(({ slug }) => slug);
  const rules = await Promise.all(katas.map(async (kata) => [kata, await rulesOf(kata)] as const));
  const stages = await Promise.all(katas.map(async (kata) => [kata, await stagesOf(kata)] as const));
  const folder = process.argv[2]!;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'rules.json'), JSON.stringify(rulesSchema.parse(Object.fromEntries(rules))));
  writeFileSync(join(folder, 'stages.json'), JSON.stringify(Object.fromEntries(stages)));
  // Written here rather than with the other texts, because only the suites know the rules that it names.
  writeFileSync(join(folder, 'wild.ts'), moduleSource({ wild: readWild(root, Object.fromEntries(rules)) }));
  writeFileSync(join(folder, 'kata-names.ts'), moduleSource({ kataNames: kataNames() }));
  writeWordList(folder);
});

/** What "Go to" searches. Browsers may not load the catalogue, whose descriptions state the katas' rules. */
function kataNames() {
  return catalogue.map((kata) => {
    const { slug, title, shortTitle, concepts } = kata;
    return { slug, title, shortTitle, concepts, track: findTrackId(kata, catalogue) };
  });
}

/**
 * Lists the suite's rules in order, then its static checks, then the bonuses. Throws if a listed rule isn't exported.
 */
async function rulesOf(kata: string): Promise<RuleWords[]> {
  const description = findDescription(kata);
  if (description) return folderRules(description);
  const modules = modulesIn(suiteFile(kata));
  const [own, shared] = await Promise.all([wordsIn(modules), wordsIn(sharedSuitesOf(modules).flatMap(modulesIn))]);

  const lists = ['index.ts', 'static/index.ts'].filter((file) => existsSync(suiteFile(kata, file)));
  const loaded = await Promise.all(lists.map(async (file) => listed.parse(await load(suiteFile(kata, file)))));
  const required = loaded.flatMap(({ default: { rules } }) => rules);
  const bonuses = [...own.keys()].filter((id) => !required.includes(id));
  return [...required, ...bonuses].map((id) => {
    const rule = own.get(id) ?? shared.get(id);
    if (!rule)
      throw new OperatorError(`${kata}: rule ${id} is not exported. Export it by name from a file in the suite.`);
    return { ...rule, bonus: bonuses.includes(id) };
  });
}

async function stagesOf(kata: string): Promise<z.infer<typeof stageNamesSchema>> {
  const description = findDescription(kata);
  if (description) return allStages(description);
  return staged.parse(await load(suiteFile(kata, 'index.ts'))).default.stages;
}

function modulesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.ts$/.test(file) && !/\.test\.ts$|^testing\b/.test(file))
    .map((file) => join(folder, file));
}

/** The folders of the families' suites from which these modules import. */
function sharedSuitesOf(modules: readonly string[]): string[] {
  const named = modules.flatMap((path) => readFileSync(path, 'utf8').match(/families\/[\w-]+\/suite(?=\/)/g) ?? []);
  return [...new Set(named)].map((folder) => join(content, folder));
}

/** The rules that these modules export, alone or in a list, by id. */
async function wordsIn(modules: readonly string[]): Promise<Map<string, z.infer<typeof described>>> {
  const exported = await Promise.all(modules.map(async (path) => Object.values(await load(path))));
  return new Map(describedIn(exported.flat(2)).map((rule) => [rule.id, rule]));
}
