/** The answer to a download that doesn't exist, or that this person may not have. */
export const missingFile = (message = 'File not found.'): Response =>
  new Response(`${message}\n`, {
    status: 404,
    headers: { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'private, no-store' },
  });
