/** An election's exports, for every language but JavaScript. */
import { remoteFacade } from '#grader/facade/remote/remote-facade.ts';

export default remoteFacade({ Candidate: { methods: { start: 'awaited', stop: 'awaited' } } });
