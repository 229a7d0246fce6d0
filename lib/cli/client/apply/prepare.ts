import { isFixFailure } from '@/lib/core/errors/host-codes';
import type { HostSpec } from '@/lib/core/topology/spec';
import { hostsWithLogins, wantedHosts } from '../../cluster-file/logins';
import { provide } from '../deploy/artifacts';
import { compare, differs, NOT_APPLIED } from '../deploy/compare';
import { connectHosts } from '../deploy/prepare';
import { findHosts } from '../ensure-hosts';
import { Failure } from '../failure';
import { type Job, locateArtifacts, type Plan, planOf, type Step } from './plan';
import { requirePossible, reviewOf } from './review';

/** Throws for drift, and for differences that no operation resolves. */
async function requireReachable({ steps }: Plan, { wanted, id, context }: Job): Promise<void> {
  const existing = await compare(wanted, id, context);
  const joins = (index: number): boolean => {
    const address = wanted.spec.hosts[index]?.address;
    return (
      !existing.spec.hosts.some((host) => host.address === address) &&
      wanted.spec.nodes.some(({ host }) => host === address)
    );
  };
  const differences = existing.differences.filter(({ field }) =>
    /^hosts\.\d+$/.test(field) ? !joins(Number(field.slice('hosts.'.length))) : NOT_APPLIED.test(field),
  );
  // What a stopped run has written is not recorded yet, so it looks like drift.
  const drift = ['resume', 'continue-upgrade'].includes(steps[0]?.operation ?? '') ? [] : existing.drift;
  if (differences.length + drift.length > 0)
    throw differs(wanted, { ...existing, differences, drift }, context);
}

async function fixHosts(step: Step, ids: Map<string, string>, job: Job): Promise<void> {
  const { api, out } = job.context;
  const { findings } = (await reviewOf(step, job)).review;
  const fixes = new Map(
    findings
      .filter(({ fix, host = '' }) => fix && ids.has(host))
      .map((each) => [`${each.host}: ${each.fix}`, each]),
  );
  for (const [label, { host = '', fix }] of fixes) {
    out.progress({ en: `Fixing ${label}`, zh: `正在修复 ${label}` });
    const ports = ((step.input?.add ?? []) as { host: string; port: number }[])
      .filter((node) => node.host === host)
      .map(({ port }) => port);
    await api
      .post(`/clusters/${job.id}/fix`, { address: host, fix, joining: { hostId: ids.get(host), ports } })
      .catch((error: unknown) => {
        // The review decides whether the problem blocks the change.
        if (!(error instanceof Failure && isFixFailure(error.problem.code))) throw error;
        out.problem(error.problem);
      });
  }
}

/** Adds the step's new hosts to Deck. The cluster's own hosts keep their logins, whatever the file says. */
export async function connectJoining(step: Step, job: Job): Promise<void> {
  const { wanted, context } = job;
  const joining = step.operation === 'setup' ? ((step.input?.hosts ?? []) as HostSpec[]) : [];
  if (joining.length === 0) return;
  const joins = (_: unknown, index: number): boolean =>
    joining.some(({ address }) => address === wanted.spec.hosts[index]?.address);
  const known = wantedHosts(wanted).filter(joins);
  const areReady = (await findHosts(known, context)).every((host) => host?.checkedAt && !host.lastError);
  const hosts = areReady ? known : (await hostsWithLogins(wanted)).filter(joins);
  const ids = await connectHosts({ ...wanted, hosts }, context);
  if (ids.length < hosts.length) step.input = undefined;
  else if (context.flags.fix && !context.flags['dry-run'])
    await fixHosts(step, new Map(joining.map(({ address }, index) => [address, ids[index] ?? ''])), job);
}

/** Gives Deck the package, licence and hosts that the reviews need, and returns the plan with them. The cluster does not change. */
export async function prepare(first: Plan, job: Job): Promise<Plan> {
  const { wanted, context } = job;
  await requireReachable(first, job);
  const lacking = [wanted.package, wanted.licence].filter(({ id, omitted }) => !id && !omitted);
  let plan = first;
  if (lacking.length > 0 && !context.flags['dry-run']) {
    for (const artifact of lacking) await provide(artifact, context);
    await locateArtifacts(job);
    plan = await planOf(job);
    requirePossible(plan, job);
  }
  for (const step of plan.steps) await connectJoining(step, job);
  // Only now can Deck tell that a new host is a removed node's host under another name.
  const addsHosts = plan.steps.some(({ input }) => Array.isArray(input?.hosts) && input.hosts.length > 0);
  return addsHosts ? { ...plan, findings: (await planOf(job)).findings } : plan;
}
