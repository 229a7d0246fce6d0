import { confirmJoining } from '@/lib/cluster/installations/sessions/confirm-account';
import type { Operation } from '@/lib/operations/operation';
import { to } from '@/lib/runs/result';
import { gatherRecovery } from './facts';
import { requireGone } from './former-nodes';
import { lossFindings } from './losses';
import { restoreFiles } from './metadata-copy';
import { collectChunks, compareTables, regainAccount } from './new-controller';
import { recoveryStages } from './plan';
import { recordRecovery } from './record';
import { setAside, setJobsAside } from './set-aside';
import { surroundingFindings } from './surroundings';
import type { RecoveryFacts } from './types';
import { RecoveryInput } from './types';

/** Brings a cluster back after the loss of its only controller's host, or of a standalone server's. */
export const recoverController: Operation<RecoveryInput, RecoveryFacts> = {
  kind: 'recover-controller',
  policy: { effect: 'change', resumeAfter: ['none'] },
  help: {
    summary: {
      en: 'Recover from the loss of the only controller’s host',
      zh: '在唯一控制节点的主机丢失后恢复集群',
    },
    notes:
      'With `from: metadata`, the surviving data nodes keep their rows. With `from: tables`, table backups replace them; a standalone server has only this way. `host` names a spare host. Deck uses the newest readable backups, unless you set `backupId` (a metadata backup, or `none`) or `pointId`. `directory` takes downloads and temporary copies.',
  },
  example: { from: 'metadata' },
  outcome: {
    changes: {
      en: 'The lost host’s nodes are installed again, and the data is recovered.',
      zh: '重新安装丢失主机上的节点，并恢复数据。',
    },
    back: {
      en: 'Deck deletes no surviving file. The run’s log says where they are kept.',
      zh: 'Deck 不删除任何幸存的文件，其保存位置见任务日志。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The recovery is complete.', zh: '恢复已完成。' },
    advice: { en: 'Check your data, then take a new backup.', zh: '请核对数据，然后重新备份。' },
    links: [to.tables, to.health],
  },
  family: 'recovery',
  actions: [
    requireGone,
    setAside,
    setJobsAside,
    restoreFiles,
    recordRecovery,
    regainAccount,
    collectChunks,
    compareTables,
  ],
  input: RecoveryInput,
  title: ({ cluster: { name }, input }) =>
    input.from === 'metadata'
      ? { en: `Recover ${name} from its metadata and data nodes`, zh: `从元数据和数据节点恢复 ${name}` }
      : { en: `Recover ${name} from table backups`, zh: `从库表备份恢复 ${name}` },
  asksForOutage: () => true,
  gatherFacts: (cluster, input, { state }) => gatherRecovery(cluster, input, state),
  validate: ({ at, input, facts: { findings, recovery } }) => [
    ...findings,
    ...(recovery ? [...lossFindings(input, recovery), ...surroundingFindings(recovery, at)] : []),
  ],
  plan: recoveryStages,
  leaves: ({ facts: { recovery } }) =>
    recovery && { spec: recovery.after.spec, documents: recovery.documents },
  async record(tx, { cluster, facts: { recovery } }, { actor }) {
    if (recovery?.account) await confirmJoining(tx, cluster.id, recovery.account, actor);
  },
};
