import { z } from 'zod';
import type { NodeArgs } from '@/lib/clusters/node';
import { unitFile, unitName } from '@/lib/installations/process/systemd-unit';
import { finding } from '@/lib/make-finding';
import type { InstallUnitArgs, UnitArgs } from '@/lib/rollout/args';
import { nodeStep } from '@/lib/rollout/steps';
import type { PlanStep } from '@/lib/runs/plan';
import { MINUTE, stage } from '@/lib/runs/steps';
import type { Text } from '@/lib/text';
import type { Case, Operation } from '../operation';
import { clusterServices, serviceNodes } from './services';
import type { ServicesHost } from './view';

const Input = z.object({
  clusterId: z.string().max(64),
  /** Hosts to work on; absent = all. */
  hostIds: z.array(z.string().max(64)).min(1).max(5000).optional(),
});
type Input = z.infer<typeof Input>;

const verbs = {
  install: { en: 'Install services', zh: '安装系统服务' },
  enable: { en: 'Enable services', zh: '启用系统服务' },
  disable: { en: 'Disable services', zh: '禁用系统服务' },
  remove: { en: 'Remove services', zh: '移除系统服务' },
} satisfies Record<string, Text>;

export type UnitOperation = keyof typeof verbs;

/** Installing a unit requires the owner of the binary, so a node without a known owner is skipped. */
function stepFor(node: NodeArgs, operation: UnitOperation, owner: string | undefined): PlanStep[] {
  const unit = unitName(node);
  const args: UnitArgs = { node, unit };
  const { en, zh } = verbs[operation];
  const title = { en: `${en}: ${unit}`, zh: `${zh}：${unit}` };
  if (operation !== 'install') return [nodeStep(`${operation}-unit`, node, title, args, 2 * MINUTE)];
  if (!owner) return [];
  const install: InstallUnitArgs = { ...args, content: unitFile(node, owner) };
  return [nodeStep('install-unit', node, title, install, 2 * MINUTE)];
}

function stepsOf({ cluster, input, facts }: Case<Input, ServicesHost[]>, operation: UnitOperation) {
  const owners = new Map(facts.flatMap(({ services }) => services.map(({ alias, owner }) => [alias, owner])));
  return serviceNodes(cluster)
    .filter(({ hostId }) => !input.hostIds || input.hostIds.includes(hostId))
    .flatMap((node) => stepFor(node, operation, owners.get(node.alias)));
}

const nothing: Text = {
  en: 'Deck found no controller or agent on these hosts that it can run as a systemd service.',
  zh: 'Deck 在这些主机上未找到可作为 systemd 服务运行的控制节点或代理节点。',
};

/** Installs, enables, disables or removes the systemd units of controllers and agents; running processes are left alone. */
export const services = (operation: UnitOperation): Operation<Input, ServicesHost[]> => ({
  kind: `services-${operation}`,
  policy: { effect: 'start-stop', resumeAfter: ['none'], allowedDuring: ['open-upgrade'] },
  input: Input,
  title({ cluster: { name } }) {
    const { en, zh } = verbs[operation];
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
  plan: (it) => [stage('services', verbs[operation], stepsOf(it, operation))],
});
