/** How a sandbox process answers its parent. */
import { asLine, type ChildReply } from '../child-protocol.ts';

// Node queues what does not fit in the pipe until the event loop's next turn. A submission can hold up that turn until
// the parent kills this process, and a settled verdict would die in the queue. Node has no public switch for this.
(process.stdout as unknown as { _handle: { setBlocking(isBlocking: boolean): void } })._handle.setBlocking(true);

/** Returns once the whole message has left this process. */
export const reply = (message: ChildReply): void => void process.stdout.write(asLine(message));
