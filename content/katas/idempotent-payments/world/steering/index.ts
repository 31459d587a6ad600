import { steerOn } from '#content/families/payments/world/steering/steer.ts';
import { table } from '../table.ts';

export default steerOn(table);
