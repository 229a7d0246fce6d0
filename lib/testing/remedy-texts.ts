import { readdirSync, readFileSync } from 'node:fs';
import type { RemedyTarget } from '@/lib/core/remedies/target';
import type { Remedy } from '@/lib/core/text';

const PAIR =
  /(?:\ben"?:|\btext\()\s*(['"`])(.*)\1,\s*(?:"?zh"?:\s*)?(['"`])(.*)\3(?:,\s*"?targets"?: \[((?:[^[\]]|\[\])*)\](,\s*"?otherCluster"?: true)?)?/g;

export const targetsIn = (list = ''): RemedyTarget[] =>
  [...list.matchAll(/'[^']*'|"(?:\\"|[^"])*"/g)].map(([each]) => each.slice(1, -1) as RemedyTarget);

/** Returns the source files of lib, by their path in it. */
export const sourcesExcept = (excluded: RegExp): { file: string; source: string }[] =>
  readdirSync('lib', { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(ts|json)$/.test(file) && !excluded.test(file))
    .map((file) => ({ file, source: readFileSync(`lib/${file}`, 'utf8') }));

/** Returns the texts that are written out in a source file, and where each starts. */
export const textsIn = (source: string): (Required<Remedy> & { index: number })[] =>
  [...source.matchAll(PAIR)].map(({ 2: en = '', 4: zh = '', 5: list, 6: other, index }) => ({
    en,
    zh,
    targets: targetsIn(list),
    otherCluster: Boolean(other),
    index,
  }));
