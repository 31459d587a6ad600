/**
 * An assignment's terms. Their type, the form, the reading of a stored row and the logged difference all follow from this
 * schema, and each term has a column of the same name. Pure, and shared with the browser.
 */
import { z } from 'zod';
import { languageSchema, languages } from '#contract/language/languages.ts';
import { wallSchema } from '#contract/teaching/wall-schema.ts';
import { plainTextOrEmpty } from '#contract/text/plain-text.ts';
import type { Kata } from '../kata-definition/kata.ts';

export type TermsKata = Pick<Kata, 'languages' | 'stages' | 'prose' | 'own'>;

/** The terms that others depend on. */
interface Ticks {
  supervised: boolean;
  due: string | null;
  examFromMemory: boolean;
}

/** How the form and the change log show a term. */
export interface Field {
  label: string;
  input: 'text' | 'number' | 'tick' | 'date' | 'languages';
  /** Follows a number. */
  unit?: string;
  hint?: string;
  /** A date's time of day, unless the instructor enters another. */
  time?: string;
  /** If this is false, the form leaves the term out, and it is stored with its default. */
  applies?: (terms: Ticks, kata: TermsKata) => boolean;
  /** If this is true, the form shows the term only on request. */
  folded?: (kata: TermsKata) => boolean;
  /** The form no longer offers it, except to turn it off. */
  retired?: true;
  /** The change log says only that it changed. */
  secret?: true;
}

const fields = z.registry<Field>();

function term<Schema extends z.ZodType>(schema: Schema, field: Field): Schema {
  fields.add(schema, field);
  return schema;
}

const hasCode = (_: Ticks, kata: TermsKata): boolean => kata.languages.length > 0;
const always = (): boolean => true;
/** A written kata's form has no languages to fold, so it stays short by folding more. */
const ifWritten = (kata: TermsKata): boolean => kata.languages.length === 0;
const inExam = ({ supervised }: Ticks): boolean => supervised;
const inHomework = ({ supervised }: Ticks): boolean => !supervised;

const whole = (least: number, most: number, message: string) => z.int(message).min(least, message).max(most, message);
const date = () => wallSchema.nullable().default(null);

/** One line, because it heads columns. */
const title = plainTextOrEmpty('the title', 80).transform((text) => text.replaceAll(/\s+/g, ' '));

/** It must be easy to read out. Learners need not type its spaces, so those add no length. */
const isRoomCode = (code: string): boolean =>
  /^[\p{L}\p{M}\p{N}\p{Pd}\p{Zs}−]{1,32}$/u.test(code) && code.replaceAll(/\s/g, '').length >= 4;

export const termsSchema = z.object({
  title: term(title.default(''), { label: 'Title', input: 'text' }),
  points: term(whole(0, 1000, 'Enter points as a whole number from 0 to 1,000.').default(1), {
    label: 'Points',
    input: 'number',
  }),
  partial: term(z.boolean().default(false), {
    label: 'Partial credit',
    input: 'tick',
    hint: 'Code earns a share per stage, up to the first that falls short. Any goals then count one by one. Written work earns its marks.',
    folded: ifWritten,
    applies: (_, kata) => Boolean(kata.stages?.length) || kata.prose !== undefined,
  }),
  /** Empty for all, which also admits languages that are added later. */
  languages: term(z.array(languageSchema).max(languages.length).readonly().default([]), {
    label: 'Languages',
    input: 'languages',
    folded: always,
    applies: hasCode,
  }),
  supervised: term(z.boolean().default(false), {
    label: 'Supervised',
    input: 'tick',
    hint: 'An exam: one attempt, in one browser.',
    applies: hasCode,
  }),
  opens: term(date(), { label: 'Opens', input: 'date', time: '09:00', hint: 'Earlier work earns nothing.' }),
  due: term(date(), {
    label: 'Due',
    input: 'date',
    time: '23:59',
    hint: 'Later work is marked late.',
    applies: inHomework,
  }),
  closes: term(date(), { label: 'Closes', input: 'date', time: '23:59', hint: 'Later work earns nothing.' }),
  latePercent: term(
    whole(0, 100, 'Enter the percentage as a whole number from 0 to 100, or none.').nullable().default(null),
    {
      label: 'Late work earns',
      input: 'number',
      unit: '%',
      hint: 'Of the points that it gains after the due time.',
      folded: ifWritten,
      applies: ({ supervised, due }) => !supervised && due !== null,
    },
  ),
  timed: term(z.boolean().default(false), {
    label: 'Against the clock',
    input: 'tick',
    hint: 'Only timed attempts count, and clocks needs two passes.',
    folded: always,
    applies: inHomework,
  }),
  examMinutes: term(whole(1, 480, 'Enter the minutes as a whole number from 1 to 480.').nullable().default(null), {
    label: 'Minutes',
    input: 'number',
    applies: inExam,
  }),
  roomCode: term(
    z
      .string()
      .trim()
      .refine(isRoomCode, 'Enter a room code of 4 to 32 letters, digits or hyphens, or none.')
      .nullable()
      .default(null),
    { label: 'Room code', input: 'text', hint: 'Learners need it to start.', applies: inExam, secret: true },
  ),
  examFromMemory: term(z.boolean().default(false), {
    label: 'From memory',
    input: 'tick',
    hint: 'Hides the task and the contract’s comments.',
    applies: inExam,
  }),
  examHints: term(z.boolean().default(false), {
    label: 'Hints',
    input: 'tick',
    applies: ({ supervised, examFromMemory }) => supervised && !examFromMemory,
  }),
  examNamed: term(z.boolean().default(false), {
    label: 'Name the kata',
    input: 'tick',
    hint: 'Otherwise learners see it only when they start.',
    retired: true,
    applies: ({ supervised }, { own }) => supervised && !own,
  }),
});

export type Terms = z.output<typeof termsSchema>;
export type TermName = keyof Terms;

/** In the order of the form. */
export const termNames: readonly TermName[] = termsSchema.keyof().options;

export const dateNames = ['opens', 'due', 'closes'] as const;
export type DateName = (typeof dateNames)[number];

export const fieldOf = (name: TermName): Field => fields.get(termsSchema.shape[name])!;

export const defaultTerms: Terms = termsSchema.parse({});

/** Makes terms from a value for each. */
export const termsFrom = (valueOf: (name: TermName) => unknown): Terms =>
  Object.fromEntries(termNames.map((name) => [name, valueOf(name)])) as Terms;

export const isApplying = (name: TermName, terms: Ticks, kata: TermsKata): boolean =>
  fieldOf(name).applies?.(terms, kata) ?? true;

export const isFolded = (name: TermName, kata: TermsKata): boolean => fieldOf(name).folded?.(kata) ?? false;

/** Resets each term that does not apply. A term depends only on those before it. */
export const applying = (given: Terms, kata: TermsKata): Terms =>
  termNames.reduce(
    (terms, name) => (isApplying(name, terms, kata) ? terms : { ...terms, [name]: defaultTerms[name] }),
    given,
  );
