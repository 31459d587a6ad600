/** A download of a cohort's records or grades. */
export interface ExportedFile {
  name: string;
  type: string;
  body: ReadableStream<Uint8Array<ArrayBuffer>>;
}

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
