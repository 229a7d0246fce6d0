import 'server-only';
import { z } from 'zod';
import { PASSWORD, passwordRule } from '@/lib/cluster/records/password';
import { misnamedIn } from '@/lib/cluster/records/reported-versions';
import { forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { enableEngine, setRestartPolicy } from '@/lib/operations/services/containers';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import { type DescribeResult, to } from '@/lib/runs/result';
import type { Operation } from '../operation';
import { checkAttempt, clearingStages, setAttemptAside, startAfresh } from './attempts/clear';
import { stopAttempt } from './attempts/stop';
import { loadImage, pullImage } from './bring-image';
import { checkEngine } from './check-engine';
import { checkHost } from './check-host';
import { comparePackages } from './compare-packages';
import { downloadPackage } from './download-package';
import { type DeployFacts, gatherDeployFacts, stagesUntil } from './facts';
import { admitClients, limitPorts } from './firewall';
import { type PasswordSource, passwordNotes } from './first-password';
import { dedicateUser, raiseLimits, scheduleBackups } from './options/actions';
import { recordSettings } from './options/record-settings';
import { DeployOptions, type OptionState } from './options/schema';
import { storeOptions } from './options/store';
import { placeLicence } from './place-licence';
import { setPassword } from './set-password';
import { unpackPackage } from './unpack-package';
import { uploadPackage } from './upload-package';
import { verifyCluster } from './verify-cluster';
import { writeConfig } from './write-config';
import { writeProject } from './write-project';

const Input = z.object({
  clusterId: z.string().max(100),
  /** The last wizard step that the plan includes. */
  until: z.enum(['download', 'licence', 'configuration', 'start']),
  password: z
    .string()
    .regex(PASSWORD, passwordRule)
    .optional()
    .describe(
      'The password for DolphinDB’s admin. Default: that of an earlier attempt, or else a random one.',
    ),
  /** The client asks for a password if the review needs one, so neither a missing nor an unused one gets a warning. */
  proposed: z.boolean().optional(),
  options: DeployOptions.optional().describe(
    'What the first start of a draft also sets up. Each option is on if the hosts allow it. Decline one with `false`.',
  ),
  recommended: z.boolean().optional().meta({ deprecated: true, description: 'Has no effect.' }),
});
type Input = z.infer<typeof Input>;

type Shown = { password?: PasswordSource | undefined; options?: OptionState[] };

const missing = (en: string, zh: string) => finding.error('DEPLOY-INCOMPLETE', { en, zh });

const unusedPassword = finding.warning('DEPLOY-PASSWORD-UNUSED', {
  en: 'This run will not set the password that you sent. A deployment sets it only when it starts a draft.',
  zh: '此任务不会设置您提供的密码。只有启动草稿时，部署任务才会设置密码。',
  remedy: {
    en: 'Remove password from the input. To change the password of a running cluster, use its Data → Accounts page.',
    zh: '请从输入中删除 password。如需修改运行中集群的密码，请前往其“数据 → 账户”页。',
    targets: ['page accounts'],
  },
});

/** The wizard can deploy in several runs. */
const describe: DescribeResult = async ({ clusterId, plan }) => {
  const isDraft = (await db().cluster.count({ where: { id: clusterId, deployedAt: null } })) > 0;
  if (!isDraft)
    return misnamedIn(clusterId, stepsOf(plan, verifyCluster, { skipInvalid: true })[0]?.args.version);
  return {
    text: { en: 'This part of the deployment is done.', zh: '这部分部署已完成。' },
    links: [to.wizard],
  };
};

/** Deploys a draft, fully or up to a wizard step. It builds on an earlier attempt, or clears that away first. */
export const deploy: Operation<Input, DeployFacts, Shown> = {
  kind: 'deploy',
  policy: { effect: 'change', resumeAfter: ['none'] },
  help: {
    summary: { en: 'Deploy a draft', zh: '部署草稿' },
    notes:
      '`until` names the last step of the deployment to run: `download`, `licence`, `configuration` or `start`. `password` replaces DolphinDB’s default admin password. If the draft was corrected after an earlier attempt, Deck first stops that attempt’s nodes and sets its files aside.',
  },
  example: { until: 'start' },
  outcome: {
    changes: { en: 'DolphinDB’s files are installed on the hosts.', zh: '在主机上安装 DolphinDB 的文件。' },
    back: {
      en: 'If it fails, correct the draft and deploy again. An administrator can destroy the cluster.',
      zh: '如果失败，可更正草稿后重新部署。管理员可以销毁该集群。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'DolphinDB is deployed.', zh: 'DolphinDB 已部署。' },
    links: [to.overview, to.query],
    describe,
  },
  family: 'configure',
  actions: [
    checkAttempt,
    stopAttempt,
    setAttemptAside,
    startAfresh,
    checkHost,
    uploadPackage,
    downloadPackage,
    comparePackages,
    unpackPackage,
    placeLicence,
    writeConfig,
    checkEngine,
    pullImage,
    loadImage,
    writeProject,
    setPassword,
    verifyCluster,
    dedicateUser,
    raiseLimits,
    setRestartPolicy,
    enableEngine,
    recordSettings,
    scheduleBackups,
    limitPorts,
    admitClients,
  ],
  input: Input,
  title: ({ cluster: { name } }) => ({ en: `Deploy ${name}`, zh: `部署 ${name}` }),
  gatherFacts: gatherDeployFacts,
  validate: ({ input: { until, password, proposed }, facts }) => [
    ...(facts.package
      ? []
      : [
          missing(
            'Choose a DolphinDB package or a container image in the first step.',
            '请先在第一步选择安装包或镜像。',
          ),
        ]),
    ...(facts.licence || until === 'download' || (facts.package?.image && until !== 'licence')
      ? []
      : [missing('Choose a licence in the second step.', '请先在第二步选择授权许可文件。')]),
    ...facts.findings,
    ...(facts.password && !(proposed && facts.password.source === 'random')
      ? passwordNotes[facts.password.source]
      : []),
    ...(password && !proposed && !facts.password && !facts.findings.some(forbids) ? [unusedPassword] : []),
  ],
  summary: ({ facts: { clearing } }) =>
    clearing?.hosts.some(({ hasStarted }) => hasStarted)
      ? {
          impact: 'some',
          interrupts: {
            en: 'Anyone who uses the earlier attempt’s nodes. They stop.',
            zh: '此前部署的节点将停止，其客户端会中断。',
          },
        }
      : {},
  plan: ({ cluster, input: { until }, facts }) => [
    ...(facts.clearing ? clearingStages(facts.clearing) : []),
    ...stagesUntil(cluster, facts, until),
  ],
  show: ({ input: { until }, facts: { password, choice } }) => ({
    password: password?.source,
    ...(choice && until === 'start' && { options: choice.states }),
  }),
  async record(tx, { cluster: { id }, facts: { choice, password } }, { actor }) {
    if (!password) return;
    if (choice) await storeOptions(tx, id, choice.remembered, actor.userName);
    await tx.cluster.update({ where: { id }, data: password.columns });
  },
  complete: ({ input: { until } }) => until === 'start',
};
