// The stored form of a block of samples (ADR 060).
import { deflateSync, inflateSync } from 'node:zlib';
import type { Metric, Sample } from './series';

const VERSION = 1;
/** Stored blocks name a metric by its number here. Never change or reuse one. */
const COLUMNS: Record<Metric, number> = {
  maxConnections: 0,
  maxMemSize: 1,
  workerNum: 2,
  connectionNum: 3,
  memoryUsed: 4,
  memoryAlloc: 5,
  cpuUsage: 6,
  avgLoad: 7,
  medLast10QueryTime: 8,
  maxLast10QueryTime: 9,
  medLast100QueryTime: 10,
  maxLast100QueryTime: 11,
  maxRunningQueryTime: 12,
  runningJobs: 13,
  queuedJobs: 14,
  runningTasks: 15,
  queuedTasks: 16,
  jobLoad: 17,
  diskCapacity: 18,
  diskFreeSpace: 19,
  diskFreeSpaceRatio: 20,
  diskWriteRate: 21,
  diskReadRate: 22,
  lastMinuteWriteVolume: 23,
  lastMinuteReadVolume: 24,
  networkSendRate: 25,
  networkRecvRate: 26,
  lastMinuteNetworkSend: 27,
  lastMinuteNetworkRecv: 28,
  lastMsgLatency: 29,
  cumMsgLatency: 30,
  queueDepth: 31,
  messageRate: 32,
  failureRate: 33,
};
const METRICS = new Map(Object.entries(COLUMNS).map(([name, column]) => [column, name as Metric]));

const ABSENT = 0;
const ZERO = 1;
const FIRST_DELTA = 2;
/** There are this many numbers of four significant digits, 1000 to 9999, for each power of ten. */
const PER_POWER = 9000;
const SMALLEST = 1e-290;
const BIAS = 300;
const POWERS = Array.from({ length: 2 * BIAS + 10 }, (_, at) => Number(`1e${at - BIAS}`));
/** Up to here, a power of ten is exact, so arithmetic gives the same number as parsing. */
const EXACT_POWERS = 22;
const MAX_BYTES = 2 ** 20;
/** Small enough for Node.js to take from its pool. The default allocates 16 KB for each block. */
const CHUNK_BYTES = 4000;

/** Returns a value's position among all numbers of four significant digits. Close values have close ranks. */
function rankOf(value: number): number {
  const size = Math.abs(value);
  const power = Math.floor(Math.log10(size)) - 3 + BIAS;
  return Math.sign(value) * (power * PER_POWER + Math.round(size / (POWERS[power] ?? 1)) - 1000);
}

function valueAt(rank: number): number {
  const size = Math.abs(rank);
  const digits = Math.sign(rank) * ((size % PER_POWER) + 1000);
  const exponent = Math.floor(size / PER_POWER) - BIAS;
  if (Math.abs(exponent) > EXACT_POWERS) return Number(`${digits}e${exponent}`);
  const power = POWERS[BIAS + Math.abs(exponent)] ?? 1;
  return exponent < 0 ? digits / power : digits * power;
}

/** Encodes samples in order of time, none before `start`, with four significant digits. */
export function encodeBlock(samples: Sample[], start: number): Uint8Array<ArrayBuffer> {
  const bytes: number[] = [];
  const write = (value: number): void => {
    let rest = value;
    for (; rest > 127; rest >>>= 7) bytes.push((rest & 127) | 128);
    bytes.push(rest);
  };
  write(VERSION);
  write(samples.length);
  for (const [index, { at }] of samples.entries()) write(at - (samples[index - 1]?.at ?? start));
  for (const [column, name] of METRICS) {
    const values = samples.map(({ figures }) => figures[name] ?? Number.NaN);
    if (!values.some(Number.isFinite)) continue;
    write(column);
    let rank = 0;
    for (const value of values) {
      if (!Number.isFinite(value)) write(ABSENT);
      else if (Math.abs(value) < SMALLEST) write(ZERO);
      else {
        const delta = rankOf(value) - rank;
        write(FIRST_DELTA + ((delta << 1) ^ (delta >> 31)));
        rank += delta;
      }
    }
  }
  return new Uint8Array(deflateSync(Uint8Array.from(bytes)));
}

/** Returns the offset after `count` numbers. */
function skip(bytes: Uint8Array, from: number, count: number): number {
  let offset = from;
  // A number ends at a byte without the top bit. A branch on that would often be mispredicted.
  for (let left = count; left > 0; offset++) left -= 1 - ((bytes[offset] ?? 0) >> 7);
  if (offset > bytes.length) throw new Error('The block is incomplete.');
  return offset;
}

/** Returns a block's samples, with all metrics or only those named. Throws if the block is damaged. */
export function decodeBlock(content: Uint8Array, start: number, only?: Metric[]): Sample[] {
  const bytes = inflateSync(content, { maxOutputLength: MAX_BYTES, chunkSize: CHUNK_BYTES });
  let offset = 0;
  const read = (): number => {
    for (let value = 0, shift = 0; ; shift += 7) {
      const byte = bytes[offset++];
      if (byte === undefined) throw new Error('The block is incomplete.');
      value |= (byte & 127) << shift;
      if (byte < 128) return value;
    }
  };
  if (read() !== VERSION) throw new Error('The block has an unknown format.');
  const samples: Sample[] = [];
  for (let left = read(), at = start; left > 0; left--) {
    at += read();
    samples.push({ at, figures: {} });
  }
  for (let wanted = only?.length ?? METRICS.size; wanted > 0 && offset < bytes.length; ) {
    const name = METRICS.get(read());
    if (name === undefined || only?.includes(name) === false) {
      offset = skip(bytes, offset, samples.length);
      continue;
    }
    wanted--;
    let rank = 0;
    for (const { figures } of samples) {
      const code = read();
      if (code === ABSENT) continue;
      if (code !== ZERO) rank += ((code - FIRST_DELTA) >>> 1) ^ -((code - FIRST_DELTA) & 1);
      figures[name] = code === ZERO ? 0 : valueAt(rank);
    }
  }
  return samples;
}
