/** Reads the glossary and the quiz. Each has one file per concept. */
import { z } from 'zod';
import {
  type Concept,
  conceptId,
  conceptIds,
  type EntryId,
  entryIds,
  furtherIds,
  type GlossaryEntry,
} from '#content/concepts/concept.ts';
import { column, distinctList, id, type Placed, refuseRepeats, text } from './fields.ts';
import { readYaml, refuseUnread } from './read-yaml.ts';

/** In glossary order. */
function conceptFiles(root: string, folder: string, ids: readonly EntryId[] = conceptIds): string[] {
  const files = ids.map((concept) => `${folder}/${concept}.yaml`);
  refuseUnread(root, `${folder}/*`, files, 'Name it after a concept in content/concepts/concept.ts.');
  return files;
}

/** `others` are the ids that the entry may be confused with, and `incidents` the slugs that it may recommend. */
const entryFields = <Id extends EntryId>(others: readonly Id[], incidents: readonly string[]) => ({
  name: text,
  keywords: distinctList(text).exactOptional(),
  definition: text,
  goesWrong: text,
  startWith: id,
  pictureFrom: id.exactOptional(),
  incidents: distinctList(z.enum(incidents)).max(4),
  source: z.strictObject({ what: text, where: text }),
  confusedWith: z
    .array(z.strictObject({ id: z.enum(others), difference: text }))
    .superRefine((list, context) => refuseRepeats(column(list, 'id'), context)),
});

export const readGlossary = (root: string, incidents: readonly string[]): Concept[] =>
  conceptFiles(root, 'content/concepts').map((file, index) => {
    const own = conceptIds[index]!;
    const others = conceptIds.filter((other) => other !== own);
    const schema = z.strictObject({ ...entryFields(others, incidents), atWorkWhere: text });
    return { id: own, ...readYaml(root, file, schema) };
  });

export const readFurtherEntries = (root: string, incidents: readonly string[]): GlossaryEntry[] =>
  conceptFiles(root, 'content/concepts/further', furtherIds).map((file, index) => {
    const own = furtherIds[index]!;
    const others = entryIds.filter((other) => other !== own);
    const schema = z.strictObject(entryFields(others, incidents));
    return { id: own, ...readYaml(root, file, schema) };
  });

const storySchema = z
  .strictObject({
    id,
    text,
    concepts: z.array(conceptId).min(1).max(2),
    tempting: z.array(z.strictObject({ id: conceptId, why: text })),
    why: text,
  })
  .superRefine(({ concepts, tempting }, context) => {
    const right = concepts.map((concept, index): Placed => [concept, 'concepts', index]);
    refuseRepeats([...right, ...column(tempting, 'id', 'tempting')], context);
  });
type Story = z.infer<typeof storySchema>;

export function readStories(root: string): Story[] {
  const stories: Story[] = [];
  for (const file of conceptFiles(root, 'content/spotting/stories')) {
    const taken = stories.map((story) => story.id);
    const schema = z.array(storySchema).superRefine((own, context) => refuseRepeats(column(own, 'id'), context, taken));
    stories.push(...readYaml(root, file, schema));
  }
  return stories;
}
