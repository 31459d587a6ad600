/** What the site tells a browser about a level of Break it, once the policy allows. */
import { z } from 'zod';

const lineNumber = z.number().int().positive();

export const playableLevelSchema = z.object({
  /** The id of the public check that must fail. */
  goal: z.string(),
  /** For the game's opening. */
  setup: z.json(),
  /** The wrong program, in JavaScript. */
  source: z.string(),
  /** The lines among which the bug is, and what a reader must know about them. Backticks mark code, in hints too. */
  excerpt: z.object({ from: lineNumber, to: lineNumber, note: z.string() }),
  /** From the idea to the moves. */
  hints: z.array(z.string()),
});
export type PlayableLevel = z.infer<typeof playableLevelSchema>;

const lessonSchema = z.object({
  /** Follows "The bug: ". */
  bug: z.string(),
  text: z.string(),
  /** The lines of the source to mark. */
  faulty: z.array(lineNumber),
  fix: z.array(
    z.discriminatedUnion('kind', [
      z.object({ kind: z.enum(['kept', 'removed']), line: lineNumber, text: z.string() }),
      z.object({ kind: z.literal('added'), text: z.string() }),
    ]),
  ),
});
export type Lesson = z.infer<typeof lessonSchema>;

/** The answer to a confirmed win. `best` is the fewest moves in which this person has won the level. */
export const winSchema = z.object({ moves: z.number(), best: z.number(), lesson: lessonSchema });
export type Win = z.infer<typeof winSchema>;
