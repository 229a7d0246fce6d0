/**
 * One JSON-safe value. NULL of any type is null (STRING and SYMBOL have no NULL and use an empty string). LONG is a
 * number when exact and a decimal string beyond 2^53. DECIMAL, NaN and infinities are strings. Temporal values are
 * strings in DolphinDB's notation (`2024.01.31 09:30:00.000`, server wall-clock). CHAR is a character when
 * printable, else its number.
 */
export type Cell = string | number | boolean | null | Cell[] | DdbValue;

export interface DdbColumn {
  name: string;
  /** DolphinDB's name, e.g. `LONG`, `TIMESTAMP`, `INT[]`. */
  type: string;
}

/** Any server object as plain data. For a long object, `offset` and `total` identify which part this is. */
export type DdbValue =
  | { form: 'void' }
  | { form: 'scalar'; type: string; value: Cell }
  | { form: 'vector' | 'set' | 'pair'; type: string; items: Cell[]; offset: number; total: number }
  | { form: 'dict'; entries: { key: Cell; value: Cell }[]; offset: number; total: number }
  | DdbTable
  | {
      form: 'matrix';
      type: string;
      rowLabels: Cell[] | null;
      columnLabels: Cell[] | null;
      rows: Cell[][];
      offset: number;
      total: number;
    }
  | { form: 'other'; kind: string };

export interface DdbTable {
  form: 'table';
  columns: DdbColumn[];
  rows: Cell[][];
  offset: number;
  total: number;
}
