/** An answer for one person at one moment, which no cache may keep. */
export const json = (status: number, body: object): Response =>
  Response.json(body, { status, headers: { 'Cache-Control': 'no-store' } });
