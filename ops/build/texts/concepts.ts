/** Reads the glossary and the quiz. Each has one file per concept. */
import { z } from 'zod';
import { type Concept, type ConceptId, conceptId, conceptIds } from '#content/concepts/concept.ts';
import { column, distinctList, id, type Placed, refuseRepeats, text } from './fields.ts';
import { readYaml, refuseUnread } from './read-yaml.ts';

/** In glossary order. */
function conceptFiles(root: string, folder: string): string[] {
  const files = conceptIds.map((concept) => `${folder}/${concept}.yaml`);
  refuseUnread(root, `${folder}/*`, files, 'Name it after a concept in content/concepts/concept.ts.');
  return files;
}

const entrySchema = (own: ConceptId, incidents: readonly string[]) =>
  z
    .strictObject({
      name: text,
      definition: text,
      atWorkWhere: text,
      goesWrong: text,
      incidents: distinctList(z.enum(incidents)).max(4),
      source: z.strictObject({ what: text, where: text }),
      confusedWith: z.array(z.strictObject({ id: conceptId.exclude([own]), difference: text })),
    })
    .superRefine(({ confusedWith }, context) => refuseRepeats(column(confusedWith, 'id', 'confusedWith'), context));

/** `incidents` are the slugs that an entry may recommend. */
export const readGlossary = (root: string, incidents: readonly string[]): Concept[] =>
  conceptFiles(root, 'content/concepts').map((file, index) => {
    const concept = conceptIds[index]!;
    return { id: concept, ...readYaml(root, file, entrySchema(concept, incidents)) };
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
