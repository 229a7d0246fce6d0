import type { Comparison } from '@/lib/api/requests/config-compare';
import { withEnvironment } from '@/lib/core/names/cluster-environment';
import { roleWords } from '@/lib/core/topology/role-words';
import { type Held, heldLines, kindWords, noDifferences } from '@/lib/operations/configure/compare/words';
import type { Context } from './context';
import { EXIT } from './failure';

/** Exits with 1 if two clusters differ, or if their files cannot be read to show that they do not. */
export async function compare(first: string, { api, out, args = [] }: Context): Promise<number> {
  const a = await api.cluster(first);
  const b = await api.cluster(args[1] ?? '');
  const found = await api.get<Comparison>(`/clusters/${b.id}/config/compare?sourceClusterId=${a.id}`);
  const { differences, problems, notes } = found;
  const rows = differences.flatMap((row) => {
    const lines = (held: Held[]): string[] => heldLines(row, held).map((line) => line[out.locale]);
    const left = lines(row.source);
    const right = lines(row.target);
    return (left.length > right.length ? left : right).map((_, at) => [
      ...(at === 0 ? [row.role ? roleWords[row.role] : kindWords[row.kind], row.name] : ['', '']),
      left[at] ?? '',
      right[at] ?? '',
    ]);
  });
  const clusters = [a, b].map(({ name, environment }) => withEnvironment(name, environment));
  const heads = [{ en: 'WHAT', zh: '类别' }, { en: 'NAME', zh: '名称' }, ...clusters];
  if (rows.length > 0) out.table([heads, ...rows]);
  else if (problems.length === 0) out.line(noDifferences);
  for (const text of [...problems, ...notes]) out.progress(text);
  out.result(found);
  return differences.length + problems.length > 0 ? EXIT.problem : EXIT.ok;
}
