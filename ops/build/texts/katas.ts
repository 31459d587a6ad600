/** Reads the texts that any kata may have: its rubrics, and the real systems that broke its rules. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { catalogue } from '#content/catalogue.ts';
import { linesPerText } from '#content/course/marked.ts';
import type { WildMistake } from '#content/kata-definition/kata.ts';
import type { Rubrics } from '#content/prose/rubric.ts';
import { column, distinctList, id, link, refuseRepeats, text } from './fields.ts';
import { readYaml, refuseUnread } from './read-yaml.ts';

const linesSchema = z
  .array(z.strictObject({ id, topic: text.optional(), text, lookFor: z.array(text).min(1) }))
  .superRefine((lines, context) => refuseRepeats(column(lines, 'id'), context));

const rubricSchema = (lines: typeof linesSchema) =>
  z.strictObject({ lines, model: text.default(''), traps: z.array(text) });

/** An argument's lines earn points, so their number is fixed. */
const rubricSchemas = {
  explanation: rubricSchema(linesSchema.min(1)),
  argument: rubricSchema(linesSchema.length(linesPerText)),
};

const rubricFile = (slug: string): string => `content/katas/${slug}/rubric-key.yaml`;

/** By slug. A kata has a rubric for each kind of prose that it asks for, and no other. */
export function readRubrics(root: string): [string, Rubrics][] {
  const asking = catalogue.filter(({ explanation, prose }) => explanation !== undefined || prose === 'argument');
  const files = asking.map(({ slug }) => rubricFile(slug));
  refuseUnread(root, 'content/katas/*/rubric-key', files, 'Its kata asks for no sentence and no argument.');
  return asking.map(({ slug, explanation, prose }) => {
    const schema = z.strictObject({
      ...(explanation && { explanation: rubricSchemas.explanation }),
      ...(prose === 'argument' && { argument: rubricSchemas.argument }),
    });
    return [slug, readYaml(root, rubricFile(slug), schema as z.ZodType<Rubrics>)];
  });
}

const wildSchema = (rules: readonly string[]) =>
  z
    .array(z.strictObject({ rules: distinctList(z.enum(rules)).min(1), what: text, where: text, url: link }))
    .superRefine((mistakes, context) => refuseRepeats(column(mistakes, 'url'), context));

const wildFile = (slug: string): string => `content/katas/${slug}/wild.yaml`;

/** By slug, for the katas that have the file. `rules` holds each coding kata's rules. */
export function readWild(root: string, rules: Record<string, readonly { id: string }[]>): [string, WildMistake[]][] {
  const slugs = Object.keys(rules).filter((slug) => existsSync(join(root, wildFile(slug))));
  refuseUnread(root, 'content/katas/*/wild', slugs.map(wildFile), 'Only a coding kata in the catalogue can have it.');
  return slugs.map((slug) => {
    const ruleIds = rules[slug]!.map((rule) => rule.id);
    return [slug, readYaml(root, wildFile(slug), wildSchema(ruleIds))];
  });
}
