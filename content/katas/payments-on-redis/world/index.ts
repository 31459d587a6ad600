import { paymentsWorld } from '../../../families/payments/world/payments-world.ts';
import { redis } from './redis.ts';

export default paymentsWorld(redis);
