/**
 * Does a load balancer's work without its CPU time: requests go to the sites in turn, and a site that refuses a
 * connection gets no more while another is left. A request that a site may have read is never sent again.
 */
export function balancer(urls: readonly string[], firstTurn = 0): <T>(send: (url: string) => Promise<T>) => Promise<T> {
  let living = urls;
  let turn = firstTurn;
  return async (send) => {
    for (;;) {
      const url = living[turn++ % living.length]!;
      try {
        return await send(url);
      } catch (error) {
        const others = living.filter((other) => other !== url);
        if ((error as NodeJS.ErrnoException).code !== 'ECONNREFUSED' || others.length === 0) throw error;
        living = others;
      }
    }
  };
}
