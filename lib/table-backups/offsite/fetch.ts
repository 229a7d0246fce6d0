import 'server-only';
import { z } from 'zod';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Operation } from '@/lib/operations/operation';
import { harmless } from '@/lib/operations/review/words';
import type { OffsiteCopy } from '@/lib/platform/db/generated/client';
import { to } from '@/lib/runs/result';
import { stage, stepOn } from '@/lib/runs/steps';
import { directoryRule, isBackupDirectory } from '@/lib/table-backups/offsite-storage/check-location';
import { getCopy } from '@/lib/table-backups/offsite-storage/copies';
import { evidenceOf, isLost } from '@/lib/table-backups/offsite-storage/damage';
import { totalBytes } from '@/lib/table-backups/offsite-storage/store';
import { type TargetName, targetById } from '@/lib/table-backups/offsite-storage/targets';
import { conditionOf } from '@/lib/table-backups/restore-points/evidence';
import { reviewDirectory } from '@/lib/table-backups/restore-points/identity';
import { pointId } from '@/lib/table-backups/restore-points/layout';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import { downloadCopy } from './fetch-action';
import { type NodeDirectories, nodeDirectoriesOn, reservedDirectory } from './fetch-directory';
import { inBackground, TRANSFER_MS, targetArgs } from './shared';

const Id = z.string().max(64);

const Input = z.object({
  clusterId: Id,
  /** The cluster that was backed up, which this Deck need not know. Access to the copy is checked on it. */
  sourceClusterId: z.string().max(500),
  copyId: Id,
  nodeAlias: z.string().max(200),
  directory: z.string().trim().max(300),
  /** Omit it to fetch all databases. */
  databases: z.array(z.string().max(500)).max(10_000).optional(),
});

interface Facts {
  copy: OffsiteCopy;
  target: TargetName;
  node: NodeArgs | undefined;
  directories: NodeDirectories[];
  changed: Finding[];
}

const trimmed = (directory: string): string => directory.replace(/\/+$/, '');

const rootOf = (directory: string): string => `${trimmed(directory)}/fetched`;

/** The index has the sizes of tables, not of files, so this is the chosen databases' share of the copy. */
function sizeOf(copy: OffsiteCopy, paths: string[] | undefined): number {
  const sum = (databases: DatabaseSummary[]): number => totalBytes(databases.flatMap(({ tables }) => tables));
  const all = copy.databases as unknown as DatabaseSummary[];
  const share = paths && sum(all) > 0 ? sum(all.filter(({ path }) => paths.includes(path))) / sum(all) : 1;
  return Math.ceil(Number(copy.sizeBytes) * share);
}

function selectionFindings(copy: OffsiteCopy, paths: string[] | undefined): Finding[] {
  const all = (copy.databases as unknown as DatabaseSummary[]).map(({ path }) => path);
  if (paths && (paths.length === 0 || paths.some((path) => !all.includes(path))))
    return [
      finding.error('OFFSITE-DATABASES', {
        en: 'The selection is empty, or it names a database that is not in this copy.',
        zh: '未选择数据库，或所选数据库不在该副本中。',
        remedy: {
          en: 'Select at least one of the copy’s databases.',
          zh: '请至少选择该副本中的一个数据库。',
        },
      }),
    ];
  const evidence = evidenceOf(copy);
  if (isLost(copy))
    return [
      finding.warning('OFFSITE-DAMAGED', {
        en: 'This copy’s manifest or file list was unreadable when Deck last read it. If it still is, the fetch fails.',
        zh: 'Deck 上次读取该副本时，其清单文件或文件列表无法读取。若问题仍在，取回将失败。',
        seen: evidence.damage?.seen ?? '',
        remedy: {
          en: 'Verify the copy to repair it from its restore point, or fetch another copy.',
          zh: '请校验该副本，以便从其恢复点修复，或取回其他副本。',
        },
      }),
    ];
  const damaged = (paths ?? all).filter((path) => conditionOf(evidence, 0, path) === 'damaged');
  if (damaged.length === 0) return [];
  return [
    finding.warning('OFFSITE-DAMAGED', {
      en: `This copy had unreadable files in ${damaged.join(', ')} when Deck last read it. Deck will fetch the files that it can read.`,
      zh: `Deck 上次读取该副本时，${damaged.join('、')} 有无法读取的文件。Deck 将取回能够读取的文件。`,
      seen: evidence.damage?.seen ?? '',
      remedy: {
        en: 'Fetch those databases from a copy in which they are not damaged. If the files are archived, restore them in the provider’s console first.',
        zh: '请从这些数据库未损坏的副本中取回。若文件已转为归档存储，请先在服务商的控制台中解冻。',
      },
    }),
  ];
}

const download = { en: 'Download and verify the files', zh: '下载并校验文件' };

/** Turns an off-site copy into a restore point of this cluster. Changes no table. */
export const offsiteFetch: Operation<z.infer<typeof Input>, Facts> = {
  kind: 'offsite-fetch',
  policy: inBackground,
  help: {
    summary: { en: 'Download an off-site copy as a restore point', zh: '将异地副本取回为恢复点' },
    notes: '`copyId` is an id from `/offsite-copies`. Without `databases`, all of its databases are fetched.',
  },
  example: {
    sourceClusterId: 'prod',
    copyId: 'COPY_ID',
    nodeAlias: 'datanode1',
    directory: '/backup/fetched',
  },
  outcome: {
    changes: { en: 'The off-site copy is downloaded as a restore point.', zh: '将异地副本下载为恢复点。' },
    back: harmless,
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The off-site copy is fetched.', zh: '异地副本已取回。' },
    advice: { en: 'You can now restore tables from its restore point.', zh: '现在可以从该恢复点恢复库表。' },
    links: [to.points],
  },
  family: 'none',
  actions: [downloadCopy],
  input: Input,
  title: ({ facts: { copy, target } }) => ({
    en: `Fetch restore point ${copy.pointId} from ${target.name}`,
    zh: `从 ${target.name} 取回恢复点 ${copy.pointId}`,
  }),
  async gatherFacts({ id: clusterId, installations }, { copyId, sourceClusterId, nodeAlias, directory }) {
    const copy = await getCopy(copyId, sourceClusterId);
    const { id, name, location } = await targetById(copy.targetId, clusterId);
    const node = dataHoldersOf({ installations }).find(({ alias }) => alias === nodeAlias);
    return {
      copy,
      target: { id, name, location },
      node,
      changed: node ? await reviewDirectory({ hostId: node.hostId, directory }) : [],
      directories: node ? await nodeDirectoriesOn(node.hostId) : [],
    };
  },
  validate({ input, facts: { node, copy, directories, changed } }) {
    if (!node)
      return [
        finding.error('OFFSITE-NODE', {
          en: 'Choose a data node of this cluster.',
          zh: '请选择本集群的一个数据节点。',
        }),
      ];
    if (!isBackupDirectory(trimmed(input.directory)))
      return [finding.error('OFFSITE-DIRECTORY', directoryRule)];
    const reserved = reservedDirectory(rootOf(input.directory), directories);
    if (reserved) return [reserved];
    return [...changed, ...selectionFindings(copy, input.databases)];
  },
  plan({ id, input, facts: { copy, target, node } }) {
    if (!node) return [];
    const args = {
      target: targetArgs(target),
      copy: { policyId: copy.policyId, pointId: copy.pointId, manifestSha256: copy.manifestSha256 },
      node: { hostId: node.hostId, alias: node.alias },
      root: rootOf(input.directory),
      id: pointId(copy.takenAt.toISOString(), id),
      sizeBytes: sizeOf(copy, input.databases),
      ...(input.databases && { databases: input.databases }),
    };
    return [stage('offsite-download', download, [stepOn(node, downloadCopy, download, args, TRANSFER_MS)])];
  },
};
