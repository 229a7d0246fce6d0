import type { Page } from '@/lib/api/paging';
import type { Run } from '@/lib/api/requests/run-schemas';
import type { TakeOverReview } from '@/lib/api/requests/take-over';
import { ClusterName } from '@/lib/cluster/records/schemas';
import { forbids } from '@/lib/core/findings/finding';
import { ENVIRONMENTS, environmentOf, withEnvironment } from '@/lib/core/names/cluster-environment';
import type { TakeOverInput } from '@/lib/operations/take-over/take-over';
import { operationCommand } from '../advice/commands';
import { UsageError } from '../usage-error';
import { obtainConsent } from './ask';
import { missingFlags, printSections, unaccepted } from './consent';
import type { ClientCommand, Context } from './context';
import { ensureHosts, findHosts, retryRejected, retryRemedy, type WantedHost } from './ensure-hosts';
import { EXIT, Failure } from './failure';
import { finish, followRun, followStart } from './follow';
import { postStart } from './interrupt';
import { followMovedHosts } from './moved-hosts';
import { idempotencyKey, resumeRun } from './start';
import { accountIn, hostsIn, LOGIN_FLAGS, loginIn } from './take-over-flags';
import { choose, type FoundNode, hasNode, printFindings, scan } from './take-over-scan';

interface Managed {
  id: string;
  name: string;
}

/** Returns the hosts' ids, or undefined in a dry run if one of them cannot be scanned yet. */
async function readyHosts(wanted: WantedHost[], context: Context): Promise<string[] | undefined> {
  const login = await loginIn(context.flags);
  const options = { dryRun: context.flags['dry-run'], loginHint: LOGIN_FLAGS, takingOver: true };
  const hosts = await ensureHosts(
    wanted.map((each) => ({ ...each, login })),
    options,
    context,
  );
  return hosts.includes(undefined) ? undefined : hosts.flatMap((host) => host?.id ?? []);
}

async function takeOverRun({ id }: Managed, { api }: Context): Promise<Run | undefined> {
  const [last] = (await api.get<Page<Pick<Run, 'id'>>>(`/runs?clusterId=${id}&kind=take-over&limit=1`)).items;
  return last && api.get<Run>(`/runs/${last.id}`);
}

/** Finds an earlier take-over without a scan, which would miss a cluster that is stopped now. */
async function takenEarlier(wanted: WantedHost[], context: Context): Promise<Managed | undefined> {
  const { api, flags } = context;
  const hosts = await findHosts(wanted, context);
  const cluster = hosts.flatMap((host) => host?.clusters ?? []).find(({ name }) => name === flags.name);
  if (!cluster || !(await takeOverRun(cluster, context))) return undefined;
  if (!flags.node) return cluster;
  // Without a status, the scan decides.
  return hasNode(await api.list<FoundNode>(`/clusters/${cluster.id}/nodes`).catch(() => []), flags.node)
    ? cluster
    : undefined;
}

async function repeat(cluster: Managed, wanted: WantedHost[], context: Context): Promise<number> {
  const { api, out, flags } = context;
  if (flags.environment && flags.environment !== (await api.cluster(cluster.name)).environment)
    out.progress({
      en: `--environment applies only to a new take-over. An administrator can set the environment of ${cluster.name} in its Actions menu, or with "deck apply".`,
      zh: `--environment 仅在首次接管时生效。管理员可在 ${cluster.name} 的“操作”菜单中或通过“deck apply”设置环境。`,
    });
  const run = await takeOverRun(cluster, context);
  const retry = (hosts: WantedHost[]): Promise<void> =>
    retryRejected(async () => {
      const login = await loginIn(flags);
      return hosts.map((each) => ({ ...each, login }));
    }, context);
  if (!run || run.status === 'succeeded') {
    await retry(wanted);
    out.line({
      en: `${cluster.name} is already in Deck. There is nothing to do.`,
      zh: `${cluster.name} 已在 Deck 中，无需操作。`,
    });
    const rescan = operationCommand('rescan', { cluster: cluster.name });
    out.progress({
      en: `If you have changed its addresses, paths or hosts by hand, run: ${rescan}`,
      zh: `若手动修改过其地址、路径或主机，请执行：${rescan}`,
    });
    out.result({ cluster, run });
    return EXIT.ok;
  }
  if (!run.active && !run.canResume) return finish(await followRun(run.id, context), context);
  if (flags['dry-run']) {
    out.line({ en: `Would continue the run ${run.id}.`, zh: `将继续执行任务 ${run.id}。` });
    return finish({ run, exitCode: EXIT.ok }, context);
  }
  if (run.active) return finish(await followRun(run.id, context), context);
  // A resume would send a rejected SSH secret again.
  const hosts = await findHosts(wanted, context);
  const used = new Set(run.stages.flatMap(({ steps }) => steps.map(({ host }) => host)));
  const needed = wanted.filter((_, at) =>
    [hosts[at]?.name, hosts[at]?.address, hosts[at]?.nodeAddress].some((each) => each && used.has(each)),
  );
  await retry(needed);
  await ensureHosts(
    needed,
    { loginHint: LOGIN_FLAGS },
    { ...context, flags: { ...flags, 'retry-login': false } },
  );
  const started = await resumeRun(run.id, context);
  return finish(await followStart(started, cluster.id, context, true), context);
}

async function reviewAndStart(
  input: Omit<TakeOverInput, 'name'> & { name: string | undefined },
  context: Context,
): Promise<number> {
  const { api, out, flags } = context;
  const { name = '', environment } = input;
  const shown = withEnvironment(name, environment);
  const review = await api
    .query<TakeOverReview>('/take-over/review', { ...input, retryLogin: flags['retry-login'] })
    .catch((error: Failure) => {
      if (error.problem?.code !== 'TAKE-PASSWORD') throw error;
      throw new Failure(
        { ...error.problem, remedy: retryRemedy('--user, --password-file / DECK_DOLPHINDB_PASSWORD') },
        EXIT.rejected,
      );
    });
  const { findings, version, blocked } = review;
  if (environment) out.progress(shown);
  if (version) out.progress(`  DolphinDB ${version}`);
  printSections(review, printFindings, context);
  const remedy = blocked
    ? { en: 'Resolve the errors above, then repeat the command.', zh: '请先解决以上错误，再重新执行命令。' }
    : missingFlags(review, flags);
  const against = findings.find(forbids) ?? (flags.interactive ? undefined : unaccepted(review, flags)[0]);
  if (flags['dry-run'] && !blocked) {
    if (remedy) out.progress(remedy);
    out.line({ en: `Would take it over as ${shown.en}.`, zh: `将以名称 ${shown.zh} 接管。` });
    out.result({ review });
    return EXIT.ok;
  }
  if (against) {
    const error = { code: against.rule, text: against.message, remedy };
    out.problem(error);
    out.result({ error, review });
    return EXIT.rejected;
  }
  const consent = await obtainConsent({ ...review, environment }, context);
  const { runId } = await postStart<{ runId: string }>(
    context,
    '/take-over/start',
    { ...input, consent },
    idempotencyKey(flags),
  );
  return finish(await followRun(runId, context), context);
}

/** `lines` has one host or range per line. Without --name, it stops after the scan. */
export const takeOver: ClientCommand = async (lines, context) => {
  const { out, flags } = context;
  const { name } = flags;
  if (ClusterName.safeParse(name).data !== name)
    throw new UsageError({
      en: '--name must have at most 60 characters, with no spaces at either end and no line breaks or other control characters',
      zh: '--name 最多 60 个字符，首尾不能有空格，且不能包含换行符或其他控制字符',
    });
  const environment = environmentOf(flags.environment ?? null);
  if (environment !== flags.environment)
    throw new UsageError({
      en: `--environment must be one of ${ENVIRONMENTS.join(', ')}`,
      zh: `--environment 只能是以下之一：${ENVIRONMENTS.join('、')}`,
    });
  const wanted = hostsIn(lines, flags);
  const followed = await followMovedHosts(wanted, context);
  if (followed !== undefined) return followed;
  const earlier = await takenEarlier(wanted, context);
  if (earlier) return repeat(earlier, wanted, context);

  const account = name ? await accountIn(flags) : undefined;
  const hostIds = await readyHosts(wanted, context);
  if (!hostIds) {
    out.line({
      en: 'Nothing was scanned, because a dry run adds no hosts. To add and scan them without a take-over, leave out --dry-run and --name.',
      zh: '试运行不会添加主机，因此尚未扫描。如只想添加并扫描主机而不接管，请去掉 --dry-run 和 --name。',
    });
    out.result({ scanned: false });
    return EXIT.unfinished;
  }
  const found = choose(await scan(hostIds, context), context);
  if (found.here && found.here.name === name) return repeat(found.here, wanted, context);
  if (account)
    return reviewAndStart(
      { hostIds, found: found.id, name, environment, ...account, ownAccounts: flags['own-accounts'] },
      context,
    );
  printFindings(found.findings, context);
  out.result({ found });
  if (found.here) return EXIT.ok;
  out.line({ en: 'To take it over, add --name NAME.', zh: '如需接管，请添加 --name NAME。' });
  return EXIT.unfinished;
};
