import type { Text } from '@/lib/core/text';

const MIB = 2 ** 20;

/** Sizes are before compression. */
export const limits = {
  nodes: 50,
  days: 31,
  bundleBytes: 96 * MIB,
  allLogsBytes: 64 * MIB,
  logBytes: 16 * MIB,
  outputBytes: MIB / 8,
  runs: 30,
  runLines: 2000,
  collectMinutes: 10,
  keepMinutes: 60,
  traceSeconds: 40,
  traceBytes: 4 * MIB,
  tracesPerNode: 6,
};

/** Something that a bundle lacks, or holds only in part. */
export interface Gap {
  path: string;
  reason: Text;
}

export interface BundleFile {
  path: string;
  bytes: number;
  pages: number;
}

/** Times are in ms since 1970. */
export interface BundleView {
  id: string;
  state: 'collecting' | 'ready' | 'failed';
  from: number;
  to: number;
  expiresAt: number;
  files: BundleFile[];
  gaps: Gap[];
  failure?: Text;
}

export interface TextPage {
  text: string;
  pages: number;
}
