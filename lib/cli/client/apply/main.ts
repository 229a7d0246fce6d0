import type { Cluster } from '@/lib/api/requests/clusters';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { AppError } from '@/lib/core/errors/errors';
import { UpgradeMethod } from '@/lib/operations/upgrade/schemas';
import { hostsWithLogins } from '../../cluster-file/logins';
import { UsageError } from '../../usage-error';
import { askToContinue } from '../ask';
import type { ClientCommand, Context } from '../context';
import { compare } from '../deploy/compare';
import { deployWanted, invalidFile, passwordFor } from '../deploy/main';
import { requireMatching } from '../deploy/verify';
import { readWanted } from '../deploy/wanted';
import { retryRejected } from '../ensure-hosts';
import { EXIT, Failure, failure } from '../failure';
import { followRun, followStart, type Outcome } from '../follow';
import { endsWithReview, postConfirmed, previewSteps, printReview } from '../start';
import { type Job, locateArtifacts, openRequest, type Plan, planOf, type Step } from './plan';
import { prepare } from './prepare';
import { neededFlags, printPlan, requireFlags, requirePossible, reviewAll, reviewOf } from './review';

/** What the command has shown and done so far. */
interface Report {
  plan: Step[];
  applied: { operation: string; runId?: string | undefined }[];
}

const identityOf = ({ operation, title, differences }: Step): string =>
  JSON.stringify([operation, title.en, differences]);

/** Inputs hold config texts and passwords, so they are not printed. */
const jsonOf = ({ plan, applied }: Report): object => ({
  changed: applied.length > 0,
  plan: plan.map(({ operation, title, differences, removes = [], review }) => ({
    operation,
    title,
    differences,
    removes,
    review,
  })),
  applied,
});

async function perform(step: Step, { environment }: Plan, job: Job): Promise<Outcome> {
  const { id, context } = job;
  const { operation, input, path } = step;
  if (path) {
    await askToContinue(context, environment);
    const requestId = await context.api.post(path, input).then(
      () => undefined,
      (error: unknown) => {
        if (error instanceof Failure && error.problem.requestId) return error.problem.requestId;
        throw error;
      },
    );
    return requestId
      ? followStart({ state: 'waiting', requestId }, id, context, true)
      : { exitCode: EXIT.ok };
  }
  const review = step.review ?? (await reviewOf(step, job)).review;
  if (review.blocked || (context.flags.interactive && !step.review)) printReview(review, context);
  const started =
    operation === 'resume'
      ? await postConfirmed(`/runs/${input?.runId}/resume`, {}, review, context)
      : await postConfirmed(`/clusters/${id}/operations/${operation}/start`, { input }, review, context);
  return followStart(started, id, context, true);
}

function dryRun(plan: Plan, job: Job): Outcome & { dryRuns: unknown[] } {
  const { context } = job;
  const [first] = plan.steps;
  const dryRuns: unknown[] = [];
  let exitCode: number = EXIT.ok;
  for (const step of plan.steps) {
    const { operation, review } = step;
    if (!review || !step.dryRun) continue;
    context.out.line(`\n${context.out.t(step.title)}`);
    const shown = previewSteps({ review, dryRun: step.dryRun }, context);
    dryRuns.push({ operation, ...shown.dryRun });
    if (step === first || !step.dependent) exitCode ||= shown.exitCode;
  }
  for (const { review } of endsWithReview(context) ? plan.steps : []) {
    if (!review) continue;
    context.out.progress('');
    printReview(review, context);
  }
  const needed = neededFlags(plan, job);
  if (needed) context.out.progress(needed);
  context.out.line({ en: 'This was a dry run, so nothing was changed.', zh: '本次为试运行，未做任何变更。' });
  return { exitCode, dryRuns };
}

const noEffect = ({ title }: Step): Failure =>
  failure(
    new AppError('APPLY-NO-EFFECT', {
      en: `This step succeeded, but the cluster still needs it: ${title.en}`,
      zh: `此步骤已执行成功，但集群仍需要该变更：${title.zh}`,
      remedy: {
        en: 'Read the run’s warnings, and check that nobody else is changing the cluster. Then repeat the command.',
        zh: '请查看任务的警告，并确认没有其他人正在变更集群，然后重新执行命令。',
      },
    }),
    EXIT.problem,
  );

/** Follows the run or request that stands before the plan's first step. Returns undefined if there is none. */
async function rejoin({ waitFor, steps: [next] }: Plan, job: Job): Promise<Outcome | undefined> {
  const { flags, out } = job.context;
  const context = flags['dry-run']
    ? { ...job.context, flags: { ...flags, wait: false, timeout: '0' } }
    : job.context;
  if (waitFor) {
    out.progress({ en: `Run ${waitFor} must end first.`, zh: `须先等待任务 ${waitFor} 结束。` });
    return followRun(waitFor, context);
  }
  const request = next && (await openRequest(next, job));
  if (!request) return undefined;
  const withdraw = deckCommand.request('withdraw', request.id, job.wanted.name);
  out.progress({
    en: `${request.requestedBy} has already requested “${request.title.en}”. If it is no longer wanted: ${withdraw}`,
    zh: `${request.requestedBy} 已提交申请“${request.title.zh}”。如不再需要：${withdraw}`,
  });
  return followStart({ state: 'waiting', requestId: request.id }, job.id, context, true);
}

/** Shows and reviews the plan, unless all its steps were shown and the next one was reviewed. */
async function reviewed(found: Plan, report: Report, job: Job): Promise<Plan> {
  const known = found.steps.map((step) => report.plan.find((each) => identityOf(each) === identityOf(step)));
  if (known.every(Boolean) && (known[0]?.path || known[0]?.review)) return found;
  // A file that may be out of date adds no host and uploads nothing.
  const isDoubtful = !job.context.flags['dry-run'] && neededFlags(found, job);
  const plan = isDoubtful ? found : await prepare(found, job);
  printPlan(plan, job);
  const shown = plan.steps.map(identityOf);
  report.plan = [...report.plan.filter((step) => !shown.includes(identityOf(step))), ...plan.steps];
  if (!isDoubtful) await reviewAll(plan, job);
  return plan;
}

/** Takes one step at a time, and plans again after each. Returns undefined once nothing is left. */
async function converge(job: Job, report: Report): Promise<Outcome | undefined> {
  const { out, flags } = job.context;
  const done = new Set<string>();
  for (;;) {
    const found = await planOf(job);
    requirePossible(found, job);
    const joined = await rejoin(found, job);
    if (joined?.exitCode) return joined;
    if (joined) continue;
    if (found.steps.length === 0) return undefined;
    const plan = await reviewed(found, report, job);
    if (flags['dry-run']) return dryRun(plan, job);
    const [step] = plan.steps;
    if (!step || plan.waitFor) continue;
    requireFlags(plan, job);
    // A new controller or agent can need the same parameter as the others did.
    const key = identityOf(step) + JSON.stringify(step.input);
    if (done.has(key)) throw noEffect(step);
    done.add(key);
    out.progress(`\n== ${out.t(step.title)}`);
    const outcome = await perform(step, plan, job);
    if (outcome.exitCode !== EXIT.ok) return outcome;
    report.applied.push({ operation: step.operation, runId: outcome.run?.id });
  }
}

const NOT_FINISHED = {
  en: 'The file is not fully applied. To continue, repeat this command.',
  zh: '文件尚未全部应用。重新执行此命令即可继续。',
};

async function applyTo(job: Job): Promise<number> {
  const { wanted, id, context } = job;
  const { out, flags } = context;
  const report: Report = { plan: [], applied: [] };
  await locateArtifacts(job);
  const stopped = await converge(job, report).catch((error: unknown) => {
    if (!(error instanceof Failure) || report.plan.length === 0) throw error;
    out.problem(error.shown);
    return { exitCode: error.exitCode, error: error.problem };
  });
  const changed = report.applied.length > 0;
  if (stopped) {
    const { exitCode, ...outcome } = stopped;
    const isUntouched = !changed && exitCode === EXIT.rejected;
    if (!flags['dry-run'])
      out.progress(isUntouched ? { en: 'No step was started.', zh: '未启动任何步骤。' } : NOT_FINISHED);
    out.result({ ...jsonOf(report), ...outcome });
    return exitCode;
  }
  const { name } = wanted;
  const cluster = await compare(wanted, id, context);
  const health = await requireMatching(wanted, cluster, changed, context);
  const count = `${health.running}/${health.total}`;
  out.line(
    changed
      ? {
          en: `${name} now matches the file. Running nodes: ${count}.`,
          zh: `${name} 已与文件一致。运行中节点：${count}。`,
        }
      : {
          en: `${name} matches the file, and nothing was left to change. Running nodes: ${count}.`,
          zh: `${name} 与文件一致，无需变更。运行中节点：${count}。`,
        },
  );
  out.result({ cluster: { id, name, health }, ...jsonOf(report), unchecked: cluster.unchecked });
  return EXIT.ok;
}

async function applyPath(path: string, context: Context): Promise<number> {
  const wanted = await readWanted(path, context);
  const found = (await context.api.list<Cluster>('/clusters')).find(({ name }) => name === wanted.name);
  if (!found?.deployed) return deployWanted(wanted, context);
  wanted.password = await passwordFor(wanted, true, context);
  await retryRejected(() => hostsWithLogins(wanted), context);
  // The typed name confirms the routine consequences of the whole plan, also of steps that do not ask for it.
  const flags = { ...context.flags, yes: context.flags.yes || context.flags.confirm === wanted.name };
  return applyTo({ wanted, id: found.id, context: { ...context, flags } });
}

/** Makes a cluster match its file, and deploys it if it does not exist. It keeps no state, so it is safe to repeat. */
export const applyFile: ClientCommand = async (path, context) => {
  const { restart = 'rolling', method = 'own' } = context.flags;
  if (restart !== 'later' && restart !== 'rolling')
    throw new UsageError({
      en: '--restart must be later or rolling',
      zh: '--restart 只能是 later 或 rolling',
    });
  if (!UpgradeMethod.safeParse(method).success)
    throw new UsageError({
      en: `--method must be one of ${UpgradeMethod.options.join(', ')}`,
      zh: `--method 只能是以下之一：${UpgradeMethod.options.join('、')}`,
    });
  return applyPath(path, context).catch((error: unknown) => invalidFile(error, context));
};
