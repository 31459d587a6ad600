/** A learner who has solved a track's code katas without a clock. */
import { catalogue } from '#content/catalogue.ts';
import type { TrackId } from '#contract/folder/tracks.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';

/** Stores a pass in practice, on 1 March 2020, for each code kata in the track whose slug is not in `except`. */
export async function practiseTrack(learner: Actor, id: TrackId, except: readonly string[] = []): Promise<void> {
  for (const { slug, track, languages } of catalogue)
    if (track === id && languages.length > 0 && !except.includes(slug))
      await judged(await pastAttempt(learner, { kata: slug, ...untimed }), 5, pass);
}
