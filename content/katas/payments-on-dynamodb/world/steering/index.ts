import type { LaggingRead } from '#content/families/payments/world/steering/call-moves.ts';
import { steerOn } from '#content/families/payments/world/steering/steer.ts';
import { dynamodb } from '../dynamodb.ts';
import { service } from '../service.ts';

/** A schedule says once how stale all reads are, but a person says so for each. */
const lagging: typeof service = {
  ...service,
  apply(state, call, origin) {
    const { behind }: Partial<LaggingRead> = call;
    if (behind === undefined) return service.apply(state, call, origin);
    return { state, answer: service.apply({ ...state, behind }, call, origin).answer };
  },
};

export default steerOn({ ...dynamodb, service: lagging });
