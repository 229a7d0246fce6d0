// A server may report another version than its package's name. Plans and markers keep the name.
import 'server-only';
import type { Text } from '@/lib/core/text';
import { probeNote, saveProbeNote } from './probe-notes';

/** Returns the version that a cluster's servers report for the package with this version in its name. */
export const reportedFor = async (clusterId: string, named: string): Promise<string> =>
  (await probeNote(clusterId, 'versions'))?.[named] ?? named;

export async function recordReported(clusterId: string, named: string, reported: string): Promise<void> {
  await saveProbeNote(clusterId, 'versions', {
    ...(await probeNote(clusterId, 'versions')),
    [named]: reported,
  });
}

export const misnamed = (named: string, reported: string): Text => ({
  en: `The package is named ${named}, but its server reports version ${reported}. Deck has recorded ${reported}.`,
  zh: `安装包名称中的版本为 ${named}，但服务器报告的版本为 ${reported}。Deck 已记录为 ${reported}。`,
});

/** Returns the advice for a run’s result, if the nodes report another version than their package names. */
export async function misnamedIn(clusterId: string, named = ''): Promise<{ advice: Text } | undefined> {
  const reported = await reportedFor(clusterId, named);
  return reported === named ? undefined : { advice: misnamed(named, reported) };
}
