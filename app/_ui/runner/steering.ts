/** Plays steered games on one program, in this browser. Client only. */
import { type Game, type Steered, steeredSchema } from '#contract/game/steering.ts';
import { steeringFile } from '#contract/judge/runner.ts';
import type { Language } from '#contract/language/languages.ts';
import { openRunner } from './runner.ts';

export interface Steering {
  /**
   * Calls are answered in order. Code that does not load or runs too long is `unplayable`. Rejects only if the worker
   * cannot be used in this browser, or after `close`.
   */
  play(game: Game): Promise<Steered>;
  close(): void;
}

/** As long as the judge allows one execution. */
const playMsMax = 5_000;
const tooSlow = `This code didn’t finish within ${playMsMax / 1000} seconds, so it was stopped. Look for an endless loop.`;

/** Starts the worker at once. `language` is TypeScript or JavaScript. */
export function openSteering({
  kata,
  language,
  source,
}: {
  kata: string;
  language: Language;
  source: string;
}): Steering {
  const runner = openRunner(steeringFile(kata), 'steer');
  return {
    async play(game) {
      const reply = await runner.ask({ kind: 'steer', language, source, game }, playMsMax);
      if (reply.kind === 'too-slow') return { kind: 'unplayable', message: tooSlow };
      const steered = reply.kind === 'answered' && steeredSchema.safeParse(reply.value).data;
      if (!steered) throw new Error('The simulator does not work in this browser.');
      return steered;
    },
    close: runner.close,
  };
}
