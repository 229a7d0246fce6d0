import { z } from 'zod';
import type { ServiceState } from '@/lib/cluster/installations/process/systemd-host';
import { shutdownService } from '@/lib/cluster/installations/process/systemd-shutdown';
import { unitFile, unitName } from '@/lib/cluster/installations/process/systemd-unit';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { nodeStep } from '@/lib/cluster/rollout/steps';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import { MINUTE, stage, stageOf } from '@/lib/runs/steps';
import type { Case, Operation } from '../operation';
import { clusterServices, serviceNodes } from './services';
import { disableUnit, enableUnit, type InstallArgs, installUnit, removeUnit } from './units';
import type { ServicesHost } from './view';

const Input = z.object({
  clusterId: z.string().max(64),
  /** Hosts to work on; absent = all. */
  hostIds: z.array(z.string().max(64)).min(1).max(5000).optional(),
  /** For installing: rewrite only the units that exist, and leave disabled ones disabled. */
  update: z.boolean().optional(),
});
type Input = z.infer<typeof Input>;

const verbs = {
  install: { en: 'Install services', zh: '安装系统服务' },
  enable: { en: 'Enable services', zh: '启用系统服务' },
  disable: { en: 'Disable services', zh: '禁用系统服务' },
  remove: { en: 'Remove services', zh: '移除系统服务' },
} satisfies Record<string, Text>;

export type UnitOperation = keyof typeof verbs;

const verbOf = (operation: UnitOperation, { update }: Input): Text =>
  operation === 'install' && update ? { en: 'Update services', zh: '更新系统服务' } : verbs[operation];

/** Installing a unit requires the owner of the binary, so a node without a known owner is skipped. */
function installArgs(
  node: NodeArgs,
  nodes: NodeArgs[],
  state: Pick<ServiceState, 'owner' | 'file'> | undefined,
  update: boolean,
): InstallArgs | undefined {
  if (!state?.owner || (update && state.file === 'not-installed')) return undefined;
  return {
    node,
    unit: unitName(node),
    content: unitFile(node, state.owner),
    ...(node.role === 'agent' && { shutdown: shutdownService(node, nodes) }),
    ...(update && state.file !== 'enabled' && { disabled: true as const }),
  };
}

const titleOf = ({ en, zh }: Text, unit: string): Text => ({ en: `${en}: ${unit}`, zh: `${zh}：${unit}` });

const switches = { enable: enableUnit, disable: disableUnit, remove: removeUnit };

function stepsOf({ cluster, input, facts }: Case<Input, ServicesHost[]>, operation: UnitOperation) {
  const states = new Map(facts.flatMap(({ services }) => services.map((state) => [state.alias, state])));
  const nodes = serviceNodes(cluster);
  return nodes
    .filter(({ hostId }) => !input.hostIds || input.hostIds.includes(hostId))
    .flatMap((node): PlanStep[] => {
      const unit = unitName(node);
      const title = titleOf(verbOf(operation, input), unit);
      if (operation !== 'install')
        return [nodeStep(switches[operation], node, title, { node, unit }, 2 * MINUTE)];
      const args = installArgs(node, nodes, states.get(node.alias), input.update === true);
      return args ? [nodeStep(installUnit, node, title, args, 2 * MINUTE)] : [];
    });
}

/** Returns the stage that installs the services of new nodes. A node without a user gets none. */
export function newServiceStages(
  cluster: ResolvedCluster,
  userOf: (node: NodeArgs) => string | undefined,
  isDisabled: (node: NodeArgs) => boolean = () => false,
): PlanStage[] {
  const nodes = serviceNodes(cluster);
  const steps = nodes.flatMap((node) => {
    const args = installArgs(node, nodes, { owner: userOf(node) ?? '', file: 'disabled' }, isDisabled(node));
    return args ? [nodeStep(installUnit, node, titleOf(verbs.install, args.unit), args, 2 * MINUTE)] : [];
  });
  return stageOf('services', verbs.install, steps);
}

const nothing: Text = {
  en: 'Deck found no node on these hosts that it can run as a systemd service.',
  zh: 'Deck 在这些主机上未找到可作为 systemd 服务运行的节点。',
};

const notes =
  '`hostIds` lists the hosts to act on, by name, address or id. If you omit it, the operation applies to all hosts of the cluster.';

const declared: Record<
  UnitOperation,
  Pick<Operation<Input, unknown>, 'help' | 'outcome' | 'result' | 'actions'>
> = {
  install: {
    help: { summary: { en: 'Install systemd services', zh: '安装 systemd 服务' }, notes },
    outcome: {
      changes: { en: 'Deck installs systemd services for the nodes.', zh: 'Deck 为节点安装 systemd 服务。' },
      back: { en: 'Remove them on the Maintenance → Services page.', zh: '在“运维 → 系统服务”页移除。' },
    },
    result: {
      text: { en: 'The systemd services are installed.', zh: 'systemd 服务已安装。' },
      links: [to.services],
    },
    actions: [installUnit],
  },
  enable: {
    help: { summary: { en: 'Enable systemd services', zh: '启用 systemd 服务' }, notes },
    outcome: {
      changes: { en: 'The services will start when their host boots.', zh: '服务将随主机开机启动。' },
      back: { en: 'Disable them on the Maintenance → Services page.', zh: '在“运维 → 系统服务”页禁用。' },
    },
    result: {
      text: { en: 'The services now start at boot.', zh: '服务已设为开机自启。' },
      links: [to.services],
    },
    actions: [enableUnit],
  },
  disable: {
    help: { summary: { en: 'Disable systemd services', zh: '禁用 systemd 服务' }, notes },
    outcome: {
      changes: {
        en: 'The services will no longer start when their host boots.',
        zh: '服务不再随主机开机启动。',
      },
      back: { en: 'Enable them on the Maintenance → Services page.', zh: '在“运维 → 系统服务”页启用。' },
    },
    result: {
      text: { en: 'The services no longer start at boot.', zh: '服务已取消开机自启。' },
      links: [to.services],
    },
    actions: [disableUnit],
  },
  remove: {
    help: { summary: { en: 'Remove systemd services', zh: '移除 systemd 服务' }, notes },
    outcome: {
      changes: { en: 'Deck removes its systemd services.', zh: 'Deck 移除其 systemd 服务。' },
      back: {
        en: 'Install them again on the Maintenance → Services page.',
        zh: '在“运维 → 系统服务”页重新安装。',
      },
    },
    result: {
      text: { en: 'The systemd services are removed.', zh: 'systemd 服务已移除。' },
      links: [to.services],
    },
    actions: [removeUnit],
  },
};

/** Installs, enables, disables or removes the systemd units of controllers and agents; running processes are left alone. */
export const services = (operation: UnitOperation): Operation<Input, ServicesHost[]> => ({
  kind: `services-${operation}`,
  policy: { effect: 'start-stop', resumeAfter: ['none'] },
  ...declared[operation],
  example: { hostIds: ['P1', 'P2'] },
  clientEffect: 'from-plan',
  family: 'startStop',
  input: Input,
  title({ cluster: { name }, input }) {
    const { en, zh } = verbOf(operation, input);
    return { en: `${en} (${name})`, zh: `${zh}（${name}）` };
  },
  gatherFacts: async (cluster) => (operation === 'install' ? clusterServices(cluster) : []),
  validate(it) {
    if (stepsOf(it, operation).length > 0) return [];
    const failed = it.facts.find(({ error }) => error)?.error;
    if (!failed) return [finding.error('SERVICES-NOTHING', nothing)];
    return [
      finding.error('SERVICES-NOTHING', {
        en: `Deck could not inspect the hosts, so it cannot install services. ${failed.text.en}`,
        zh: `Deck 无法检查主机，因此不能安装系统服务。${failed.text.zh}`,
        seen: `${failed.code}: ${failed.text.en}`,
      }),
    ];
  },
  plan: (it) => [stage('services', verbOf(operation, it.input), stepsOf(it, operation))],
});
