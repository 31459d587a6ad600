/** A download of work or grades. */
import { encodeText } from '#contract/text/codec.ts';

export interface ExportedFile {
  name: string;
  type: string;
  body: ReadableStream<Uint8Array<ArrayBuffer>>;
}

export const downloadResponse = ({ name, type, body }: ExportedFile): Response =>
  new Response(body, {
    headers: {
      'Content-Type': type,
      'Content-Disposition': `attachment; filename="${name}"`,
      'X-Content-Type-Options': 'nosniff',
      'Cache-Control': 'private, no-store',
    },
  });

/** For "Distributed systems, autumn", `matrix.csv` is saved as `distributed-systems-autumn-matrix.csv`. */
export const downloadName = (cohortName: string, file: string): string => `${slugged(cohortName)}-${file}`;

const slugged = (name: string): string =>
  name
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, 80)
    .replaceAll(/^-|-$/g, '') || 'cohort';

/** Pulls the next piece when the stream has room, and stops when the reader disconnects. */
export function textStream(text: AsyncGenerator<string>): ExportedFile['body'] {
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await text.next();
      if (done) controller.close();
      else controller.enqueue(encodeText(value));
    },
    async cancel() {
      await text.return(undefined);
    },
  });
}
