import type { Page } from '@/lib/api/paging';
import type { Cluster } from '@/lib/api/requests/clusters';
import type { Run } from '@/lib/api/requests/run-schemas';
import type { RequestSummary } from '@/lib/change-control/schemas';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { AppError } from '@/lib/core/errors/errors';
import { adminPasswordOf, hostsWithLogins } from '../../cluster-file/logins';
import { UsageError } from '../../usage-error';
import type { ClientCommand, Context } from '../context';
import { retryRejected } from '../ensure-hosts';
import { EXIT, failure } from '../failure';
import { finish, followRun, followStart, type Outcome } from '../follow';
import { resumeRun, startOperation } from '../start';
import { provide } from './artifacts';
import { checkAndFix, preCheck } from './checks';
import { compare, differs, type Existing } from './compare';
import { requireMayStore, requireUnchanged } from './guards';
import { checkAgainstDeck, connectHosts, showPlan, storeDraft } from './prepare';
import { verify } from './verify';
import { readWanted, type Wanted } from './wanted';

type Progress = Outcome & { plan?: object };

const start = (
  clusterId: string,
  { password, file: { options = {} } }: Wanted,
  context: Context,
): Promise<Outcome> =>
  startOperation(
    { clusterId, name: 'deploy', input: { until: 'start', password, proposed: true, options }, follow: true },
    context,
  );

/** Follows the run or request that an earlier command left in progress. Returns undefined if there is none. */
async function rejoin(
  wanted: Wanted,
  draft: Existing,
  run: Run | undefined,
  context: Context,
): Promise<Outcome | undefined> {
  const { api, out, flags } = context;
  const { items } = await api.get<Page<RequestSummary>>(`/requests?clusterId=${draft.id}`);
  const request = items.find(
    ({ operation, state }) =>
      ['deploy', 'resume'].includes(operation) && ['pending', 'scheduled'].includes(state),
  );
  // The run may have finished since the draft was read.
  const going = run?.active || (run?.status === 'succeeded' && draft.lastRun?.current) ? run : undefined;
  if (!going && !request) return undefined;
  const stop = going
    ? deckCommand.run('cancel', going.id)
    : deckCommand.request('withdraw', request?.id ?? '', wanted.name);
  if (draft.differences.length > 0)
    throw differs(wanted, draft, context, [
      {
        en: `The deployment is in progress. Stop it, and then repeat this command: ${stop}`,
        zh: `部署正在进行。请先停止部署，再重新执行此命令：${stop}`,
      },
    ]);
  out.progress({ en: 'The deployment is already in progress.', zh: '部署已在进行中。' });
  if (flags['dry-run']) return { run: going, request, exitCode: EXIT.unfinished };
  if (going) return followRun(going.id, context);
  return request && followStart({ state: 'waiting', requestId: request.id }, draft.id, context, true);
}

/** Continues a deployment whose draft still equals the file. */
async function resume(wanted: Wanted, draft: Existing, run: Run, context: Context): Promise<Outcome> {
  const { out, flags } = context;
  const checked = await checkAgainstDeck(wanted, draft, context);
  await connectHosts(checked, context);
  if (flags['dry-run']) return start(draft.id, wanted, context);
  await provide(checked.package, context);
  const failed = run.status === 'failed';
  if (failed && flags.fix) await checkAndFix(draft.id, context);
  // After a failure, completed steps may no longer hold. A new run checks them again.
  if (failed || !run.canResume || !draft.lastRun?.current) return start(draft.id, wanted, context);
  out.progress({
    en: `Resuming run ${run.id}. It keeps the adminPassword that it started with.`,
    zh: `继续执行任务 ${run.id}。该任务沿用启动时的 adminPassword。`,
  });
  return followStart(await resumeRun(run.id, context), draft.id, context, true);
}

async function begin(wanted: Wanted, draft: Existing | undefined, context: Context): Promise<Progress> {
  await requireMayStore(wanted, draft, context);
  const checked = await checkAgainstDeck(wanted, draft, context);
  const plan = await showPlan(checked, draft, context);
  if (!context.flags['dry-run']) {
    const { id, warnings } = await storeDraft(checked, draft, context);
    const reminders = await preCheck(id, context);
    await requireUnchanged(wanted, id, context);
    const outcome = await start(id, wanted, { ...context, printed: warnings });
    for (const line of reminders) context.out.progress(line);
    return outcome;
  }
  await connectHosts(checked, context);
  if (draft?.differences.length === 0)
    return { plan, ...(await start(draft.id, wanted, { ...context, printed: plan.warnings })) };
  context.out.line({
    en: 'The file is valid, and nothing was changed. Not checked: the SSH logins, the keys of new hosts, and the hosts’ ports, memory and disks.',
    zh: '文件有效，未做任何变更。未检查：SSH 登录、新主机的密钥，以及主机的端口、内存和磁盘。',
  });
  return { plan, exitCode: EXIT.ok };
}

async function advance(wanted: Wanted, draft: Existing | undefined, context: Context): Promise<Progress> {
  if (!draft) return begin(wanted, draft, context);
  const run = draft.lastRun && (await context.api.get<Run>(`/runs/${draft.lastRun.id}`));
  const joined = await rejoin(wanted, draft, run, context);
  return (
    joined ??
    (run && draft.differences.length === 0
      ? resume(wanted, draft, run, context)
      : begin(wanted, draft, context))
  );
}

/** A finished cluster needs no password, so a missing one is only left out of the comparison. */
export function passwordFor(
  wanted: Wanted,
  deployed: boolean,
  { out }: Context,
): Promise<string | undefined> {
  return adminPasswordOf(wanted, !deployed).catch((error: unknown): undefined => {
    if (!deployed || !(error instanceof UsageError)) throw error;
    out.progress({ en: `Not checked: ${error.text.en}`, zh: `未检查：${error.text.zh}` });
  });
}

export async function deployWanted(wanted: Wanted, context: Context): Promise<number> {
  const { api, out, flags } = context;
  const found = (await api.list<Cluster>('/clusters')).find(({ name }) => name === wanted.name);
  wanted.password = await passwordFor(wanted, found?.deployed ?? false, context);
  if (found?.deployed) await retryRejected(() => hostsWithLogins(wanted), context);
  let existing = found && (await compare(wanted, found.id, context));
  let run: Run | undefined;
  // A run that the wizard started may cover only its first steps.
  while (!existing?.deployed) {
    const progress = await advance(wanted, existing, context);
    if (flags['dry-run']) return finish(progress, context);
    if (progress.exitCode !== EXIT.ok || !progress.run || progress.run.id === run?.id) {
      out.progress({
        en: 'The deployment is not finished. To continue it, repeat this command.',
        zh: '部署尚未完成。重新执行此命令即可继续。',
      });
      return finish({ ...progress, exitCode: progress.exitCode || EXIT.unfinished }, context);
    }
    run = progress.run;
    existing = await compare(wanted, run.clusterId, context);
  }
  return verify(wanted, existing, run?.id, context);
}

/** Rethrows a fault in the file as an error with a code. */
export function invalidFile(error: unknown, { out }: Context): never {
  if (!(error instanceof UsageError)) throw error;
  const invalid = new AppError('CLUSTER-FILE-INVALID', {
    en: 'Deck cannot use this cluster file.',
    zh: 'Deck 无法使用此集群文件。',
    seen: error.text[out.locale],
    remedy: { en: 'Correct these problems and repeat the command.', zh: '请修正这些问题后重新执行命令。' },
  });
  throw failure(invalid, EXIT.usage);
}

/** Deploys a cluster file. It keeps no state, so a repeat continues from whatever Deck has under the file's name. */
export const deploy: ClientCommand = (path, context) =>
  readWanted(path, context)
    .then((wanted) => deployWanted(wanted, context))
    .catch((error: unknown) => invalidFile(error, context));
