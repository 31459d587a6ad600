/** The written argument that accompanies a kata's code. Public; its rubric is in the kata's rubric-key.yaml. */
import { z } from 'zod';
import { countWords } from './prose.ts';

/** In UTF-16 code units. */
export const argumentLimit = 20_000;
const tooLong = 'Keep your argument to 20,000 characters or fewer.';

export const argumentSchema = z.object({ argument: z.string().max(argumentLimit, tooLong) });
export type Argument = z.infer<typeof argumentSchema>;

export const argumentLeastWords = 50;

/** `message` tells the writer how far along they are. */
export type ArgumentCheck = { kind: 'ready' | 'too-short' | 'too-long'; words: number; message: string };

export function checkArgument({ argument }: Argument): ArgumentCheck {
  const words = countWords(argument);
  if (argument.length > argumentLimit) return { kind: 'too-long', words, message: tooLong };
  const message = `${words} of ${argumentLeastWords} words`;
  return { kind: words >= argumentLeastWords ? 'ready' : 'too-short', words, message };
}
