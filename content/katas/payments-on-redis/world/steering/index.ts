import { steerOn } from '#content/families/payments/world/steering/steer.ts';
import { redis } from '../redis.ts';

export default steerOn(redis);
