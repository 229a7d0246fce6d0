import 'server-only';
import { z } from 'zod';
import type { NodeArgs } from '@/lib/clusters/node';
import type { OffsiteCopy } from '@/lib/db/generated/client';
import { finding } from '@/lib/make-finding';
import { directoryRule, isBackupDirectory } from '@/lib/offsite/check-location';
import { getCopy } from '@/lib/offsite/copies';
import { type Target, targetById } from '@/lib/offsite/targets';
import { pointId } from '@/lib/restore-points/layout';
import { stage, stepOn } from '@/lib/runs/steps';
import type { Operation } from '../operation';
import { inBackground, TRANSFER_MS, targetArgs } from './shared';

const Id = z.string().max(64);

const Input = z.object({
  clusterId: Id,
  /** The cluster that was backed up, which this Deck need not know. Access to the copy is checked on it. */
  sourceClusterId: z.string().max(500),
  copyId: Id,
  nodeAlias: z.string().max(200),
  directory: z.string().trim().max(300),
});

interface Facts {
  copy: OffsiteCopy;
  target: Omit<Target, 'secretSealed'>;
  node: NodeArgs | undefined;
}

const trimmed = (directory: string): string => directory.replace(/\/+$/, '');

const download = { en: 'Download and verify the files', zh: '下载并校验文件' };

/** Turns an off-site copy into a restore point of this cluster. Changes no table. */
export const offsiteFetch: Operation<z.infer<typeof Input>, Facts> = {
  kind: 'offsite-fetch',
  policy: inBackground,
  input: Input,
  contained: true,
  title: ({ facts: { copy, target } }) => ({
    en: `Fetch restore point ${copy.pointId} from ${target.name}`,
    zh: `从 ${target.name} 取回恢复点 ${copy.pointId}`,
  }),
  async gatherFacts({ installations }, { copyId, sourceClusterId, nodeAlias }) {
    const copy = await getCopy(copyId, sourceClusterId);
    const { id, name, location } = await targetById(copy.targetId);
    const node = installations
      .flatMap(({ nodes }) => nodes)
      .find(({ alias, role }) => alias === nodeAlias && role === 'datanode');
    return { copy, target: { id, name, location }, node };
  },
  validate({ cluster, input, facts: { node } }) {
    if (!node)
      return [
        finding.error('OFFSITE-NODE', {
          en: 'Choose a data node of this cluster.',
          zh: '请选择本集群的一个数据节点。',
        }),
      ];
    if (!isBackupDirectory(trimmed(input.directory)))
      return [finding.error('OFFSITE-DIRECTORY', directoryRule)];
    const mount = finding.warning('OFFSITE-MOUNT', {
      en: 'The node runs in a container. To restore from this directory, mount the directory in the container, using the same path as on the host.',
      zh: '该节点运行在容器中。只有该目录以相同路径挂载到容器内，才能从中恢复。',
    });
    return cluster.contained ? [mount] : [];
  },
  plan({ id, input, facts: { copy, target, node } }) {
    if (!node) return [];
    const args = {
      target: targetArgs(target),
      copy: { policyId: copy.policyId, pointId: copy.pointId, manifestSha256: copy.manifestSha256 },
      node: { hostId: node.hostId, alias: node.alias },
      root: `${trimmed(input.directory)}/fetched`,
      id: pointId(copy.takenAt.toISOString(), id),
      sizeBytes: Number(copy.sizeBytes),
    };
    return [
      stage('offsite-download', download, [stepOn(node, 'offsite-download', download, args, TRANSFER_MS)]),
    ];
  },
};
