import { paymentsWorld } from '../../../families/payments/world/payments-world.ts';
import { dynamodb } from './dynamodb.ts';

export default paymentsWorld(dynamodb);
