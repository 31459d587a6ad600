/** What the API takes and says about the katas that instructors upload. */
import { z } from 'zod';
import { fieldsSchema } from '../folder/description.ts';
import { reportLineSchema } from '../folder/task.ts';
import { pathUnitsMax } from '../folder/upload.ts';
import { slugSchema } from './submissions.ts';

const pathSchema = z.string().max(pathUnitsMax);

export const otherFilesSchema = z.record(pathSchema, z.int().min(0));

export const kataFolderSchema = z.strictObject({
  files: z
    .record(pathSchema, z.string())
    .describe('Each file’s text by its path within the folder, such as `kata.json` or `solutions/gossip.ts`.'),
  pictures: z
    .record(pathSchema, z.base64())
    .optional()
    .describe('The pictures that the texts name, in Base64, by their paths.'),
  otherFiles: otherFilesSchema
    .optional()
    .describe('The size in bytes of each file that is not sent, by its path, so that the report can name it.'),
});
export type KataFolder = z.infer<typeof kataFolderSchema>;

const namesSchema = z.object({
  slug: slugSchema.describe('The site’s own, which is random and never changes.'),
  name: z.string().describe('The slug in kata.json. A folder with the same one becomes this kata’s next version.'),
  url: z.string().describe('Its page on the site.'),
});

export const kataReceiptSchema = namesSchema.extend({
  check: z.uuid().nullable().describe('The `id` of the upload’s check. Null if the newest version has the same files.'),
});

export const kataTaskSchema = z.object({
  slug: slugSchema,
  name: fieldsSchema.shape.slug.describe('The slug by which a program imports the contract.'),
  title: z.string(),
  task: z.string().describe('Markdown, with the fine print. It may quote the kata’s author.'),
  contract: z.string(),
  starter: z.string(),
  pictures: z.record(pathSchema, z.string()).describe('Those that the task names, in Base64, by their paths.'),
});

const checkSchema = z.object({
  id: z.uuid().describe('A later upload replaces the check with another.'),
  state: z.string().describe('`queued`, `running` or `done`.'),
  stepsDone: z.int(),
  steps: z.int(),
  lines: z
    .array(reportLineSchema.extend({ mark: z.string().describe('`good`, `bad` or `note`.') }))
    .describe('The report so far. Its texts are plain, and may quote the kata’s author.'),
  outcome: z.string().nullable().describe('Once `state` is `done`: `fit`, `unfit`, or `judge-failed` for our failure.'),
});

export const ownKataSchema = namesSchema.extend({
  title: z.string(),
  version: z.int().nullable().describe('The newest one. Null until an upload has passed its check.'),
  withdrawn: z.boolean(),
  check: checkSchema.nullable().describe('That of the latest upload, if there is one.'),
});
export type OwnKataState = z.infer<typeof ownKataSchema>;
