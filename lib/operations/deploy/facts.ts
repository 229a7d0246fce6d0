// What a deployment's review reads from Deck and from the hosts.
import 'server-only';
import { consoleAccount, nextPassword } from '@/lib/cluster/records/console-account';
import { nodesIn } from '@/lib/cluster/records/layout';
import { lintDraft } from '@/lib/cluster/records/lint-draft';
import { type ResolvedCluster, resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { newestApplied } from '@/lib/cluster/revisions/store';
import { findingOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { plannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { usedDirectories } from '@/lib/operations/shared/used-directories';
import { db } from '@/lib/platform/db/client';
import type { PlanStage } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import type { Clearing } from './attempts/clear';
import { mustStartAfresh } from './attempts/differences';
import { freedHosts } from './attempts/freed-hosts';
import { type Attempts, attemptsOf } from './attempts/record';
import { type EarlierAttempts, inspectAttempts } from './attempts/review';
import { tunnelFindings } from './check-tunnel';
import { configFindings } from './config-findings';
import { type FirewallHost, firewallHosts, withFirewallStages } from './firewall';
import { chooseFirstPassword, type FirstPassword } from './first-password';
import { hostWarnings } from './host-warnings';
import { type Choice, chooseOptions } from './options/choose';
import type { DeployOptions } from './options/schema';
import { withOptionStages } from './options/stages';
import { type DeployInput, deployStages } from './plan';
import { setPassword } from './set-password';
import { unmeasuredFindings } from './unmeasured';
import { type WizardSlug, wizardSteps } from './wizard-steps';

export interface DeployFacts extends Pick<DeployInput, 'documents'> {
  package?: DeployInput['package'] | undefined;
  licence?: DeployInput['licence'] | null;
  findings: Finding[];
  choice?: Choice | undefined;
  firewalls?: FirewallHost[];
  /** Present if the run starts a draft. */
  password?: FirstPassword | undefined;
  /** Present if earlier attempts must go first. */
  clearing?: Clearing | undefined;
}

interface Request {
  until: WizardSlug;
  password?: string | undefined;
  options?: DeployOptions | undefined;
}

/** Returns a deployment's own stages, up to a wizard step. Pure. */
export function stagesUntil(draft: ResolvedCluster, facts: DeployFacts, until: WizardSlug): PlanStage[] {
  const { package: pack, licence, documents, choice } = facts;
  if (!pack) return [];
  const cluster = choice?.spec ? resolveLayout({ ...draft, spec: choice.spec }, draft.hosts) : draft;
  const all = {
    cluster,
    hosts: cluster.hosts,
    package: pack,
    licence: licence ?? { id: '', sha256: '' },
    documents,
  };
  const last = wizardSteps.findIndex(({ slug }) => slug === until);
  const wanted = wizardSteps.slice(0, last + 1).flatMap(({ stages }) => stages);
  const stages = deployStages(all, cluster.installations, Boolean(facts.password)).filter(({ key }) =>
    wanted.includes(key),
  );
  const prepared = choice && until === 'start' ? withOptionStages(stages, cluster, choice) : stages;
  return withFirewallStages(prepared, cluster, facts.firewalls ?? []);
}

/** Reads only Deck's database. */
export async function storedFacts(id: string) {
  const include = {
    package: true,
    licence: { select: { id: true, sha256: true } },
    hosts: {
      select: { host: { select: { id: true, address: true, nodeAddress: true, facts: true } } },
      orderBy: { position: 'asc' },
    },
  } as const;
  const [row, revision] = await Promise.all([
    db().cluster.findUniqueOrThrow({ where: { id }, include }),
    newestApplied(id),
  ]);
  const facts: DeployFacts = {
    package: row.package ? plannedPackage(row.package) : undefined,
    licence: row.licence,
    documents: revision?.documents,
    findings: [],
  };
  return { row, facts };
}

/** An earlier attempt may have set its password without getting the reply. Deck could not tell that one from a third. */
async function isPasswordInDoubt(clusterId: string, { current }: Attempts, given: string): Promise<boolean> {
  const wasTried = current.some(({ tried }) => tried.some(({ action }) => action === setPassword.name));
  return wasTried && ((await nextPassword(clusterId)) ?? given) !== given;
}

async function withAttempts(
  cluster: ResolvedCluster,
  { until, password: given, options: asked }: Request,
  facts: DeployFacts,
  version: string,
): Promise<DeployFacts & { leaving?: EarlierAttempts['paths'] }> {
  const attempts = await attemptsOf(cluster.id);
  const starts = until === 'start';
  const options = starts ? asked : undefined;
  const freed = await freedHosts(cluster, attempts, options);
  // A part of the deployment keeps the options of an earlier whole one, so that it compares equal.
  const hasOptions =
    starts || attempts.current.some(({ steps }) => steps.some(({ key }) => key === 'verify-cluster'));
  const choice = hasOptions ? await chooseOptions(cluster, version, options, freed) : undefined;
  const planned = planSteps({ stages: stagesUntil(cluster, { ...facts, choice }, 'start') });
  const isAfresh =
    mustStartAfresh(attempts, planned) ||
    Boolean(starts && given && (await isPasswordInDoubt(cluster.id, attempts, given)));
  const earlier = isAfresh ? await inspectAttempts(cluster, attempts) : undefined;
  const isNew = isAfresh || attempts.current.every((attempt) => attempt.starts === 0);
  return {
    ...facts,
    choice,
    password: starts ? await chooseFirstPassword(cluster, attempts, { given, isNew }) : undefined,
    findings: [...facts.findings, ...(earlier?.findings ?? []), ...((starts && choice?.findings) || [])],
    ...(earlier && {
      leaving: earlier.paths,
      clearing: {
        hosts: earlier.hosts,
        asideId: earlier.asideId,
        freedHosts: freed,
        plannedHosts: cluster.hosts.map(({ id }) => id),
      },
    }),
  };
}

const OF_VALUES = ['V-VAL-01', 'V-RES-16'];

export async function gatherDeployFacts(cluster: ResolvedCluster, request: Request): Promise<DeployFacts> {
  const { id, spec, installations } = cluster;
  const { until } = request;
  const writesConfig = until === 'configuration' || until === 'start';
  const [{ row, facts: stored }, lint] = await Promise.all([
    storedFacts(id),
    writesConfig ? lintDraft(id) : [],
  ]);
  const isDraft = !row.deployedAt;
  const blockers = [
    // A deployed cluster already runs with its values.
    ...lint.filter((each) => forbids(each) && (isDraft || !OF_VALUES.includes(each.rule))),
    ...(isDraft && writesConfig ? await unmeasuredFindings(id) : []),
  ];
  const known = { ...stored, findings: blockers };
  const { leaving = [], ...facts } =
    isDraft && row.package && !blockers.some(forbids)
      ? await withAttempts(cluster, request, known, row.package.version)
      : { ...known, leaving: [] };
  if (until !== 'start') return facts;
  const findings = [...facts.findings];
  // Failing now is better than failing at the first sign-in. A fresh start has the first account.
  if (!facts.clearing)
    await consoleAccount(
      id,
      spec.nodes.map(({ host }) => ({ address: host })),
    ).catch((error: unknown) => findings.push(findingOf(error)));
  if (isDraft && !findings.some(forbids))
    findings.push(
      ...(await usedDirectories({ id, spec, leaving }, installations.flatMap(nodesIn))),
      ...(await tunnelFindings(cluster)),
    );
  const hosts = row.hosts.map(({ host }) => host);
  findings.push(
    ...configFindings(lint, spec, row.package?.version).filter(({ severity }) => severity === 'warning'),
    ...hostWarnings(hosts, Boolean(row.package?.image), facts.choice),
  );
  return { ...facts, findings, firewalls: isDraft ? await firewallHosts(id) : [] };
}
