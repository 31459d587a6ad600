/** What a hot route may use of its request. The front has read the body, and a stream for it would cost every save. */
export type HotRequest = Pick<Request, 'method' | 'url' | 'headers' | 'signal' | 'text' | 'json'>;
