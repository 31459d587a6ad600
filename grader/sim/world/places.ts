/** The places of a cluster: slots and environments, made once and used by one schedule after the other. */
import { type EnvironmentMaker, environmentsOf, type Host } from './environment.ts';
import { renewed, type Slot, slotAt } from './slot.ts';

/** Bound to the host's realm: make a new one when the realm changes. */
export class Places<M, D> {
  readonly #host: Host<M, D>;
  readonly #places: { slot: Slot<M, D>; environment: EnvironmentMaker }[] = [];

  constructor(host: Host<M, D>) {
    this.#host = host;
  }

  /** Resets and returns the slot at an index, for the host's schedule. Call it with indexes in ascending order. */
  settle(index: number, scripted: boolean): Slot<M, D> {
    let place = this.#places[index];
    if (place === undefined) {
      const slot = slotAt<M, D>(index);
      place = { slot, environment: environmentsOf(this.#host, slot) };
      this.#places.push(place);
    }
    const { slot, environment } = place;
    const { schedule } = this.#host;
    renewed(slot, schedule, scripted);
    if (!scripted) slot.environment = environment(schedule);
    return slot;
  }
}
