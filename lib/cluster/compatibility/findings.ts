import { knownSteps } from '@/lib/cluster/records/known-steps';
import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';
import { FULL_SUPPORT, isFullySupported } from '@/lib/protocols/dolphindb/releases';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { type FeatureName, featureState, features, featuresOf } from './features';
import type { CompatibilityReport } from './report';

/** These start, stop or restore a cluster, which a report about its previous state must not prevent. */
const NEVER_BLOCKED = ['deploy', 'start', 'stop', 'restore', 'upgrade-rollback'];

const remedy: Remedy = {
  en: 'For details, open Compatibility on the Maintenance → Upgrade page. If the DolphinDB server has changed since the last compatibility check, run the check again there.',
  zh: '详见“运维 → 兼容性”。如上次检查后 DolphinDB server 有变动，请在该页重新检查。',
  targets: ['page upgrade'],
};

/** Returns the error for a feature that the report disables; none otherwise. */
export function disabledFindings(report: CompatibilityReport | undefined, feature: FeatureName): Finding[] {
  const { state, reasons } = featureState(report, feature);
  if (state !== 'disabled') return [];
  const { title } = features[feature];
  return [
    finding.error('COMPAT-DISABLED', {
      en: `${title.en} is disabled for this cluster. ${reasons.map(({ en }) => en).join(' ')}`,
      zh: `此集群已停用“${title.zh}”。${reasons.map(({ zh }) => zh).join('')}`,
      remedy,
    }),
  ];
}

/** On a page, the server's own answer settles such a doubt. A run could fail halfway, so it needs a confirmation. */
function doubtFindings(report: CompatibilityReport | undefined, needed: FeatureName[]): Finding[] {
  const states = needed.map((name) => featureState(report, name)).filter(({ doubtful }) => doubtful);
  const reasons = new Map(states.flatMap((state) => state.reasons).map(({ en, zh }) => [en, zh]));
  if (reasons.size === 0) return [];
  const covers = [...reasons.keys()];
  return [
    inDoubt(
      finding.error('COMPAT-DISABLED', {
        en: `This server may reject calls that the operation needs. ${covers.join(' ')}`,
        zh: `服务器可能拒绝此操作所需的调用。${[...reasons.values()].join('')}`,
        covers,
        remedy,
      }),
      {
        assumption: 'FN-28',
        because: {
          en: 'The run would then fail halfway, and could leave nodes stopped.',
          zh: '届时任务将中途失败，部分节点可能保持停止状态。',
        },
      },
    ),
  ];
}

/** Returns a warning for each version that Deck does not fully support. Accepts version numbers or results of `version()`. */
export function oldVersionFindings(versions: Iterable<string>): Finding[] {
  const numbers = new Set([...versions].flatMap((text) => /^\d+(\.\d+)+/.exec(text)?.[0] ?? []));
  return [...numbers]
    .filter((version) => !isFullySupported(version))
    .map((version) =>
      finding.warning('COMPAT-OLD-VERSION', {
        en: `DolphinDB ${version} is older than ${FULL_SUPPORT}. Deck can deploy, take over, monitor and upgrade it, but other features may be unavailable.`,
        zh: `DolphinDB ${version} 低于 ${FULL_SUPPORT}。Deck 可以部署、接管、监控和升级该版本，但其他功能可能不可用。`,
        remedy: { en: `Upgrade to ${FULL_SUPPORT} or later.`, zh: `建议升级到 ${FULL_SUPPORT} 或更高版本。` },
      }),
    );
}

/** Compute groups and zones are the sixth and seventh arguments of `addNode`. */
function newerArgumentFindings(report: CompatibilityReport | undefined, plan: Plan): Finding[] {
  const max = report?.functions.find(({ name }) => name === 'addNode')?.maxArguments ?? 7;
  return stepsOf(plan, knownSteps.addNodes)
    .flatMap(({ args }) => args.nodes)
    .filter(({ computeGroup, zone }) => (zone ? 7 : computeGroup ? 6 : 0) > max)
    .map(({ alias, zone }) =>
      finding.error('COMPAT-DISABLED', {
        en: `This DolphinDB version cannot add ${alias} to a ${zone ? 'zone' : 'compute group'}, because its addNode function accepts only ${max} arguments.`,
        zh: `当前 DolphinDB 版本无法将 ${alias} 加入${zone ? '区域' : '计算组'}：其 addNode 函数最多接受 ${max} 个参数。`,
        alias,
        remedy: {
          en: 'Add the node without a zone or compute group, or upgrade the cluster first.',
          zh: '请在添加节点时不指定区域或计算组，或先升级集群。',
        },
      }),
    );
}

/** Returns a report's findings for a plan, and warnings about old versions that the plan installs or upgrades. */
export function planFindings(report: CompatibilityReport | undefined, plan: Plan): Finding[] {
  const steps = planSteps(plan);
  const installed = [knownSteps.verifyCluster, knownSteps.verifyUpgrade]
    .flatMap((type) => stepsOf(plan, type))
    .map(({ args }) => args.version);
  const running = plan.kind === 'upgrade' ? (report?.nodes.map(({ version }) => version) ?? []) : [];
  const warnings = oldVersionFindings([...installed, ...running]);
  if (NEVER_BLOCKED.includes(plan.kind)) return warnings;
  const needed = featuresOf(report).filter((name) =>
    steps.some(({ action }) => features[name].actions?.includes(action)),
  );
  return [
    ...needed.flatMap((name) => disabledFindings(report, name)),
    ...doubtFindings(report, needed),
    ...newerArgumentFindings(report, plan),
    ...warnings,
  ];
}
