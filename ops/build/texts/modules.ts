/**
 * Turns our YAML texts into modules, so that neither the site nor a browser parses or validates them. The modules are
 * TypeScript rather than JSON, so the compiler compares each value with the type under which `content` exports it.
 */
import { readFurtherEntries, readGlossary, readStories } from './concepts.ts';
import { readRubrics } from './katas.ts';
import { readOutages } from './outages.ts';

/** A module that exports each of these values by its name. */
export const moduleSource = (values: Record<string, unknown>): string =>
  Object.entries(values)
    .map(([name, value]) => `export const ${name} = ${JSON.stringify(value, null, 2)} as const;\n`)
    .join('\n');

/**
 * Each module's exports, by its path in content/prose/generated. Pages may import only those in `public`. There are
 * many small ones, so that a page carries only what it shows.
 */
export function readModules(root: string): Record<string, Record<string, unknown>> {
  const { questions, choices, incidents, keys, generalLines, worked } = readOutages(root);
  const slugs = incidents.map(({ slug }) => slug);
  return {
    'public/concepts.ts': { concepts: readGlossary(root, slugs) },
    'public/further-entries.ts': { furtherEntries: readFurtherEntries(root, slugs) },
    'public/questions.ts': { questions },
    'public/choices.ts': { choices },
    'public/incidents.ts': { incidents },
    'public/worked-analysis.ts': worked,
    'keys/stories.ts': { stories: readStories(root) },
    'keys/outages.ts': { keys, generalLines },
    'keys/rubrics.ts': { rubrics: readRubrics(root) },
  };
}
