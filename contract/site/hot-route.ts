/** What passes between the front and a hot route. Web streams for small bodies would cost every save. */

/** The front has already read the body. */
export type HotRequest = Pick<Request, 'method' | 'url' | 'headers' | 'signal' | 'text' | 'json'>;

/** A route may leave its answer's text here, which spares the front reading it back. */
export const knownBodies = new WeakMap<Response, string>();
