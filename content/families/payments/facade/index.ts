/** The export of payments on a real store, for every language but JavaScript. */
import { remoteFacade } from '#grader/facade/remote/remote-facade.ts';

export default remoteFacade({ handlePayment: 'awaited' });
