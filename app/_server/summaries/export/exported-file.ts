/** A download of a cohort's work or grades. */
export interface ExportedFile {
  name: string;
  type: string;
  body: ReadableStream<Uint8Array<ArrayBuffer>>;
}

export const downloadOf = ({ name, type, body }: ExportedFile): Response =>
  new Response(body, {
    headers: {
      'Content-Type': type,
      'Content-Disposition': `attachment; filename="${name}"`,
      'X-Content-Type-Options': 'nosniff',
      'Cache-Control': 'private, no-store',
    },
  });

/** For "Distributed systems, autumn", `matrix.csv` is saved as `distributed-systems-autumn-matrix.csv`. */
export const fileNameOf = (cohortName: string, file: string): string => `${slugOf(cohortName)}-${file}`;

const slugOf = (name: string): string =>
  name
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, 80)
    .replaceAll(/^-|-$/g, '') || 'cohort';
