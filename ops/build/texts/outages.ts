/** Reads the outage kata's texts: its questions, its incidents with their keys, and the worked analysis. */
import { z } from 'zod';
import { conceptId, conceptIds } from '#content/concepts/concept.ts';
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import {
  column,
  day,
  distinctList,
  fieldsNamed,
  formerLink,
  id,
  link,
  type Placed,
  refuseRepeats,
  text,
} from './fields.ts';
import { readYaml, refuseUnread } from './read-yaml.ts';

const folder = 'content/katas/outage-postmortem';

/** The last question's choices are the concepts, and the others list their own. */
const withOwnChoices = ['fallacy', 'failure-model', 'time', 'detector', 'consensus'] as const;
const questionIds = [...withOwnChoices, 'prevention'] as const;
type QuestionId = (typeof questionIds)[number];

const questionSchema = z.strictObject({
  question: text,
  terms: text,
  claim: text,
  picks: z.literal([1, 2]),
  guidance: text,
  words: z
    .strictObject({ from: z.int().min(1, 'must be at least 1.'), to: z.int() })
    .refine(({ from, to }) => from <= to, { path: ['from'], error: 'is more than “to”. Correct one of them.' }),
});

const choicesSchema = z.strictObject({
  concept: conceptId,
  choices: z.array(z.strictObject({ id, name: text, fact: text.optional(), concept: conceptId.optional() })).min(2),
});

const questionsSchema = fieldsNamed(withOwnChoices, () => questionSchema.extend(choicesSchema.shape))
  .extend({ prevention: questionSchema })
  .superRefine((questions, context) => {
    const choices = withOwnChoices.flatMap((question) =>
      column(questions[question].choices, 'id', question, 'choices'),
    );
    refuseRepeats(choices, context, conceptIds);
  });
type Questions = z.infer<typeof questionsSchema>;

const choiceIds = (questions: Questions, question: QuestionId): readonly string[] =>
  question === 'prevention' ? conceptIds : questions[question].choices.map((choice) => choice.id);

const incidentSchema = z.strictObject({
  title: text,
  publisher: text,
  url: link,
  otherUrls: distinctList(formerLink).optional(),
  published: text,
  duration: text,
  began: day,
  summary: text,
  sources: z
    .array(
      z.strictObject({
        what: text,
        url: link.optional(),
        read: z.enum(['whole', 'nearly whole', 'most', 'in part', 'opening', 'excerpts']),
        copy: z.enum(['publisher', 'archive', 'retelling']),
      }),
    )
    .min(1),
  labels: z.array(text).optional(),
});

function answerKeySchema(choices: readonly string[], picks: number) {
  const reasons = fieldsNamed(choices, () => text.optional());
  return z
    .strictObject({
      right: z.array(z.enum(choices)).min(picks),
      whyRight: text,
      defensible: reasons.default({}),
      tempting: reasons,
      answer: text,
      lookFor: z.array(text).min(1).max(4),
      quote: z.strictObject({ text, tag: z.enum(['P', 'A']) }).optional(),
    })
    .superRefine((key, context) => {
      const right = key.right.map((choice, index): Placed => [choice, 'right', index]);
      const others = (['defensible', 'tempting'] as const).flatMap((verdict) =>
        Object.keys(key[verdict]).map((choice): Placed => [choice, verdict, choice]),
      );
      refuseRepeats([...right, ...others], context);
    });
}

const keySchema = (questions: Questions) =>
  z.strictObject({
    questions: fieldsNamed(questionIds, (question) =>
      answerKeySchema(choiceIds(questions, question), questions[question].picks),
    ),
    traps: z.array(text).min(1),
  });

const generalKeySchema = fieldsNamed(questionIds, () => z.strictObject({ text, lookFor: z.array(text).min(1) }));

const workedSchema = (questions: Questions) =>
  z.strictObject({
    why: z.array(text).min(1),
    report: z.strictObject({ publisher: text, title: text, url: link, otherUrls: distinctList(formerLink) }),
    story: text,
    answers: fieldsNamed(questionIds, (question) =>
      z.strictObject({
        claims: distinctList(z.enum(choiceIds(questions, question))).length(questions[question].picks),
        answer: text,
        quotation: text.optional(),
        concepts: distinctList(conceptId),
      }),
    ),
  });

/** Files name each question, so that a teacher can find it. The site wants them in order. */
const inOrder = <Value>(byQuestion: Record<QuestionId, Value>): Value[] =>
  questionIds.map((question) => byQuestion[question]);

export function readOutages(root: string) {
  const read = <Value>(name: string, schema: z.ZodType<Value>): Value =>
    readYaml(root, `${folder}/${name}.yaml`, schema);
  const questions = read('questions', questionsSchema);
  const slugs = read('incidents', distinctList(id));
  for (const part of ['incidents', 'keys']) {
    const files = slugs.map((slug) => `${folder}/${part}/${slug}.yaml`);
    refuseUnread(root, `${folder}/${part}/*`, files, `List its name in ${folder}/incidents.yaml.`);
  }
  const keyFile = keySchema(questions);
  return {
    // Parsing again drops the choices, which a page that only names the questions should not carry.
    questions: questionIds.map((question) => ({ id: question, ...questionSchema.strip().parse(questions[question]) })),
    choices: Object.fromEntries(
      withOwnChoices.map((question) => [question, choicesSchema.strip().parse(questions[question])]),
    ),
    incidents: slugs.map((slug): Incident => ({ slug, ...read(`incidents/${slug}`, incidentSchema) })),
    keys: slugs.map((slug) => {
      const key = read(`keys/${slug}`, keyFile);
      return { incident: slug, questions: inOrder(key.questions), traps: key.traps };
    }),
    generalLines: inOrder(read('general-key', generalKeySchema)),
    worked: read('worked-analysis', workedSchema(questions)),
  };
}
