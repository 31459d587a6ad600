/** Draws the map's pictures from the katas' stored openings. */
import { join } from 'node:path';
import { catalogue } from '#content/catalogue.ts';
import { ofKata } from '#content/find-words.ts';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { workedTrace } from '#content/katas/outage-postmortem/worked-trace.ts';
import { drawPictures, type Pictured } from './draw-pictures.ts';
import { root } from './root.ts';

export const picturesPath = join(root, 'public/kata-pictures.svg');

const workedPicture: Pictured = { trace: workedTrace, told: [...workedTrace.events.keys()] };

export async function drawKataPictures(): Promise<string> {
  const pictures = new Map<string, Pictured>();
  for (const { slug, prose } of catalogue)
    pictures.set(slug, prose === 'analysis' ? workedPicture : await picturedOpening(slug));
  return drawPictures(pictures);
}

async function picturedOpening(slug: string): Promise<Pictured> {
  const { example } = await readShippedMaterial(slug);
  const { trace, steps } = ofKata(slug, example!);
  return { trace, told: steps.map(({ event }) => event) };
}
