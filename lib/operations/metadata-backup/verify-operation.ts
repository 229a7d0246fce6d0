import 'server-only';
import { z } from 'zod';
import type { BackupLocationArgs } from '@/lib/cluster/backup-files/args';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy, Text } from '@/lib/core/text';
import { isReached } from '@/lib/inventory/hosts/check-hosts';
import { harmless } from '@/lib/operations/review/words';
import { type DescribeResult, to } from '@/lib/runs/result';
import type { Case, Operation } from '../operation';
import { copyLocation } from './copy-host';
import { copiesAt, copyStage, type ListedBackup, verifyStage } from './plan';
import { backupSettings } from './settings';
import { getBackup, listBackups } from './store';
import { isAbout, storedOf } from './verdict';
import { verifyBackup } from './verify-backup';

const Input = z.object({
  clusterId: z.string().max(64),
  id: z.string().max(64),
  how: z.enum(['hashes', 'proof']),
});
type Input = z.infer<typeof Input>;

interface Facts extends ListedBackup {
  /** The address of the copy's host, if Deck cannot reach it. */
  away?: string;
  /** Where copies go now, if that is another host. */
  copyTo?: Omit<BackupLocationArgs, 'path'>;
}

async function gatherFacts(clusterId: string, id: string): Promise<Facts> {
  const { places } = await getBackup(clusterId, id);
  const copy = places.find((place) => place.copy)?.copy;
  if (!copy || (await isReached(copy.hostId))) return { id, places };
  const { copyTo: setting } = await backupSettings(clusterId);
  const copyTo = setting && setting.hostId !== copy.hostId && (await copyLocation(clusterId, setting));
  return {
    id,
    places: places.map(({ copy: _, ...place }) => place),
    ...(copyTo && (await isReached(copyTo.hostId)) ? { copyTo } : { away: copy.address }),
  };
}

const chooseAnother: Remedy = {
  en: 'Verify again when the host is back. If it is lost, first choose another under “Schedule and location”.',
  zh: '请在该主机恢复后重新校验。若该主机已无法恢复，请先在“定时与位置”中另选主机。',
  targets: ['POST /clusters/{clusterId}/backup-schedule'],
};

const unchecked = (host: string): Finding =>
  finding.warning('BACKUP-COPY-UNCHECKED', {
    en: `Deck cannot reach ${host}, so it cannot check the copy there.`,
    zh: `Deck 无法连接 ${host}，因此无法检查该主机上的副本。`,
    remedy: chooseAnother,
  });

const title = ({ cluster: { name }, input: { how } }: Case<Input, Facts>): Text =>
  how === 'proof'
    ? { en: `Restore drill for a metadata backup of ${name}`, zh: `${name} 的元数据备份恢复演练` }
    : { en: `Verify a metadata backup of ${name}`, zh: `校验 ${name} 的元数据备份` };

function plan(it: Case<Input, Facts>) {
  const { id, places, copyTo } = it.facts;
  if (!copyTo) return [verifyStage(it.facts, it.input.how, title(it))];
  const copies = copiesAt(id, places, copyTo);
  const copied = places.map((place, at) => ({ ...place, copy: copies[at]?.to }));
  return [copyStage(id, places, copyTo), verifyStage({ id, places: copied }, it.input.how, title(it))];
}

const describe: DescribeResult = async ({ id, clusterId }) => {
  const backup = (await listBackups(clusterId)).find(({ verification }) => verification?.runId === id);
  const seen = backup?.verification?.places.filter(({ ok }) => ok) ?? [];
  const left = backup?.places.flatMap(storedOf).find((at) => !seen.some((each) => isAbout(each, at)));
  if (left) {
    const en = `Deck could not check the copy on ${left.address}. The other files match their hashes.`;
    const zh = `Deck 未能检查 ${left.address} 上的副本，其余文件的哈希一致。`;
    return { text: { en, zh }, advice: chooseAnother };
  }
  const hosts = [...new Set(seen.flatMap(({ isRemade, address }) => (isRemade ? address : [])))].join(', ');
  if (!hosts) return undefined;
  const en = `Files on ${hosts} were missing or damaged, and Deck copied them again. The metadata backup now matches its hashes.`;
  return { text: { en, zh: `${hosts} 上的文件曾缺失或损坏，Deck 已重新复制。元数据备份的哈希现已一致。` } };
};

/** Rechecks the hashes of a backup and its copy, or runs a drill. A bad one is made again from the good one. */
export const verify: Operation<Input, Facts> = {
  kind: 'verify-backup',
  policy: {
    effect: 'none',
    resumeAfter: [],
  },
  help: {
    summary: { en: 'Verify a metadata backup', zh: '校验元数据备份' },
    notes: '`id` is an id from `/clusters/{clusterId}/backups`. `how: "proof"` runs a restore drill.',
  },
  example: { id: 'BACKUP_ID', how: 'hashes' },
  outcome: {
    changes: {
      en: 'Deck checks the backup and its copy. If one is missing or damaged, Deck makes it again from the other.',
      zh: 'Deck 校验备份及其副本。若其中一份缺失或损坏，则从另一份重新复制。',
    },
    back: harmless,
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The metadata backup matches its hashes.', zh: '元数据备份的哈希一致。' },
    links: [to.metadata],
    describe,
  },
  family: 'none',
  actions: [verifyBackup],
  input: Input,
  title,
  gatherFacts: ({ id }, input) => gatherFacts(id, input.id),
  validate: ({ facts: { away } }) => (away ? [unchecked(away)] : []),
  plan,
};
