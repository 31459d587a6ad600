/** Chooses mutants whose bugs fit into one program. Pure. */
import { combined, type Mutant } from '#content/testing/mutants.ts';
import { randomOf } from '#grader/sim/random.ts';

/** A kata may have fewer combinations than were asked for. */
const drawsMax = 100_000;

export const namesOf = (bugs: readonly Mutant[]): string => bugs.map(({ file }) => file).join(' + ');

/** Pairs and triples in turn, each of one solution, and none twice. */
export function* combinationsOf(mutants: readonly Mutant[], seed: number): Generator<Mutant[]> {
  const random = randomOf(seed);
  const seen = new Set<string>();
  for (let draw = 0; draw < drawsMax; draw++) {
    const { solution } = random.pick(mutants);
    const kin = mutants.filter((mutant) => mutant.solution === solution);
    const drawn = Array.from({ length: 2 + (seen.size % 2) }, () => random.pick(kin));
    const bugs = kin.filter((mutant) => drawn.includes(mutant));
    if (bugs.length < drawn.length || seen.has(namesOf(bugs)) || combined(bugs) === undefined) continue;
    seen.add(namesOf(bugs));
    yield bugs;
  }
}
