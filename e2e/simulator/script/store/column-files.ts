/** One chunk replica on a data node's disk: a file per column, and `meta.json`, whose row count is the commit. */
// Synchronous: for small files, the thread pool costs more than the I/O.
import {
  closeSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { castVector } from '../cast.ts';
import { ScriptError } from '../errors.ts';
import { allocate, type Column, nulls, strings, T, type Table, type Vector, vector } from '../values.ts';
import { isCoded } from './definition.ts';

interface ReplicaMeta {
  rows: number;
  columns: { name: string; type: number }[];
}

/** Later bytes belong to uncommitted rows. */
function appendBytes(path: string, at: number, bytes: Buffer): void {
  const file = openSync(path, at === 0 ? 'w' : 'r+');
  try {
    // A full disk first cuts a write short, and fails only the next one.
    for (let done = 0; done < bytes.length; )
      done += writeSync(file, bytes, done, bytes.length - done, at + done);
  } finally {
    closeSync(file);
  }
}

function writeWhole(path: string, text: string): void {
  writeFileSync(`${path}.tmp`, text);
  renameSync(`${path}.tmp`, path);
}

function readMeta(folder: string): ReplicaMeta | undefined {
  try {
    return JSON.parse(readFileSync(join(folder, 'meta.json'), 'utf8')) as ReplicaMeta;
  } catch {
    return undefined;
  }
}

function readDict(path: string): string[] {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as string[];
  } catch {
    return [''];
  }
}

/** Encodes a text column with the dictionary on disk, adding any new strings to it. */
function encode(v: Vector, path: string): Vector {
  const symbols = castVector(v, T.SYMBOL);
  const dict = readDict(path);
  const known = new Map(dict.map((text, i) => [text, i]));
  const codes = symbols.dict!.map((text) => {
    const code = known.get(text) ?? dict.push(text) - 1;
    known.set(text, code);
    return code;
  });
  writeWhole(path, JSON.stringify(dict));
  return vector(
    T.INT,
    (symbols.data as Int32Array).map((code) => codes[code]!),
  );
}

const fileOf = (folder: string, column: string, kind: 'col' | 'dict'): string =>
  join(folder, `${encodeURIComponent(column)}.${kind}`);
const bytesOf = (v: Vector): Buffer => {
  const view = v.data as Int32Array;
  return Buffer.from(view.buffer, view.byteOffset, view.byteLength);
};
const widthOf = (type: number): number =>
  isCoded(type) ? 4 : (allocate(type, 0) as Int32Array).BYTES_PER_ELEMENT;

/** Writes rows after the first `base`; rows beyond those were never acknowledged and are overwritten. */
export async function appendRows(folder: string, rows: Table, base: number): Promise<number> {
  // Lets heartbeats through between the chunks of a long write.
  await setImmediate();
  mkdirSync(folder, { recursive: true });
  const before = base === 0 ? undefined : readMeta(folder);
  if (base > 0 && (before?.rows ?? 0) < base)
    throw new ScriptError(`<DataCorruption>The replica holds ${before?.rows ?? 0} of ${base} rows`);
  if (base === 0) rmSync(join(folder, 'meta.json'), { force: true });
  for (const { name, vector: v } of rows.columns) {
    if (base === 0) rmSync(fileOf(folder, name, 'dict'), { force: true });
    const items = isCoded(v.type) ? encode(v, fileOf(folder, name, 'dict')) : v;
    appendBytes(fileOf(folder, name, 'col'), base * widthOf(v.type), bytesOf(items));
  }
  const total = base + (rows.columns[0]?.vector.data.length ?? 0);
  const columns = rows.columns.map((c) => ({ name: c.name, type: c.vector.type }));
  writeWhole(join(folder, 'meta.json'), JSON.stringify({ rows: total, columns } satisfies ReplicaMeta));
  return total;
}

function readColumn(folder: string, name: string, type: number, rows: number): Vector {
  if (rows === 0) return nulls(type, 0);
  const bytes = readFileSync(fileOf(folder, name, 'col'));
  const stored = isCoded(type) ? T.INT : type;
  const items = allocate(stored, rows) as Int32Array;
  if (bytes.length < items.byteLength)
    throw new ScriptError(`<DataCorruption>The column ${name} is shorter than ${rows} rows`);
  bytes.copy(Buffer.from(items.buffer), 0, 0, items.byteLength);
  if (!isCoded(type)) return vector(type, items);
  const symbols = vector(T.SYMBOL, items, readDict(fileOf(folder, name, 'dict')));
  return type === T.SYMBOL ? symbols : vector(type, strings(symbols));
}

/** The first `rows` rows of the named columns; fails when the replica holds fewer. Columns in `added` may be newer than the files. */
export async function readRows(
  folder: string,
  names: string[],
  rows: number,
  added: ReplicaMeta['columns'] = [],
): Promise<Table> {
  const meta = readMeta(folder);
  if (!meta || meta.rows < rows)
    throw new ScriptError(`<DataCorruption>The replica holds ${meta?.rows ?? 0} of ${rows} rows`);
  const columns: Column[] = [];
  for (const name of names) {
    const found = meta.columns.find((c) => c.name === name);
    const later = added.find((c) => c.name === name);
    if (found) columns.push({ name, vector: readColumn(folder, name, found.type, rows) });
    else if (later) columns.push({ name, vector: nulls(later.type, rows) });
    else throw new ScriptError(`Unrecognized column name ${name}`);
  }
  return { form: 'table', name: '', columns };
}
