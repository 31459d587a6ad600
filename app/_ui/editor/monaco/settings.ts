/** A learner's choices in the editor menu. */
import { z } from 'zod';

/** In px, smallest first. */
const fontSizes = [11, 12, 13, 14, 16, 18, 20, 24] as const;
export const defaultFontSize = 13;

// A function, so that the editor's bundle can read the sizes without carrying zod.
const settingsSchema = () =>
  z.object({
    /** Null until the learner chooses: lines then wrap only in a narrow window. */
    wordWrap: z.boolean().nullable().catch(null),
    fontSize: z.literal(fontSizes).catch(defaultFontSize),
    vim: z.boolean().catch(false),
  });

export type StoredSettings = z.infer<ReturnType<typeof settingsSchema>>;
export type EditorSettings = StoredSettings & { wordWrap: boolean };

let schema: ReturnType<typeof settingsSchema> | undefined;

/** Validates the stored settings. A bad value falls back to its default without affecting the others. */
export function readSettings(stored: string | null): StoredSettings {
  schema ??= settingsSchema();
  try {
    return schema.parse(JSON.parse(stored ?? '{}'));
  } catch {
    return schema.parse({});
  }
}

/** The next size up or down, or undefined at either end. */
export const stepFontSize = (size: EditorSettings['fontSize'], by: 1 | -1): EditorSettings['fontSize'] | undefined =>
  fontSizes[fontSizes.indexOf(size) + by];

/** In px: 20 for the default size. */
export const lineHeightOf = (fontSize: number): number => Math.round((fontSize * 20) / defaultFontSize);
