import type { Text } from '@/lib/core/text';
import { diffLines } from '@/lib/runs/diff';
import type { DiffLine } from '@/lib/runs/view';
import { type Comparison, type ConfigFile, compare, holdsSecret } from './config-files';
import type { Context } from './context';
import { diffText } from './diff-text';
import { EXIT } from './failure';

const states = {
  edited: { en: 'edited here', zh: '本地已修改' },
  outdated: {
    en: 'changed in the cluster since you last ran deck config pull',
    zh: '上次拉取后集群中已变更',
  },
  conflict: { en: 'changed both locally and in the cluster', zh: '本地和集群中均已修改' },
  missing: { en: 'missing here', zh: '本地缺失' },
  extra: { en: 'does not exist in the cluster', zh: '集群中没有此文件' },
} satisfies Record<string, Text>;

export interface Difference {
  file: string;
  state: keyof typeof states;
  /** From the cluster's file to the local one. */
  lines: DiffLine[];
}

function stateOf({ local, edited, moved }: ConfigFile): Difference['state'] {
  if (local === undefined) return 'missing';
  if (!moved) return 'edited';
  return edited ? 'conflict' : 'outdated';
}

/** Prints and returns how the directory differs from the cluster. */
export function reportDifferences({ files, extra }: Comparison, { out }: Context): Difference[] {
  const differences: Difference[] = [
    ...files
      .filter(({ same }) => !same)
      .map((each) => {
        const { file, live, local, normalise } = each;
        const lines = local === undefined ? [] : diffLines(normalise(live.text), normalise(local));
        return { file, state: stateOf(each), lines };
      }),
    ...extra.map(({ file }) => ({ file, state: 'extra' as const, lines: [] })),
  ];
  for (const { file, state, lines } of differences) {
    out.line(`--- cluster/${file}\n+++ local/${file} (${out.t(states[state])})`);
    if (lines.length > 0) out.line(diffText(lines));
  }
  for (const { file } of files.filter(holdsSecret))
    out.progress({
      en: `Warning: ${file} contains the value of a secret. Do not commit the file to version control until you have replaced that value with ***.`,
      zh: `警告：${file} 含有明文的机密信息。将其替换为 *** 之前，请勿将该文件提交到版本库。`,
    });
  if (differences.length === 0) out.line({ en: 'The files match the cluster.', zh: '文件与集群一致。' });
  return differences;
}

/** Exits with 1 if the directory differs from the cluster. */
export async function diff(directory: string, context: Context): Promise<number> {
  const comparison = await compare(directory, context);
  const differences = reportDifferences(comparison, context);
  context.out.result({ cluster: comparison.lock.cluster, differences });
  return differences.length > 0 ? EXIT.problem : EXIT.ok;
}
