import type { Review } from '@/lib/api/requests/operation-schemas';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { isHostFault } from '@/lib/core/errors/host-codes';
import { tokenOf } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { withEnvironment } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import { missingFlags } from '../consent';
import { linesOf } from '../deploy/checks';
import { EXIT, Failure, failure } from '../failure';
import { endsWithReview, printReview, type Reviewed, readReview } from '../start';
import type { Job, Plan, Step } from './plan';

const blocked = (seen: string[]): Failure =>
  failure(
    new AppError('APPLY-BLOCKED', {
      en: 'Deck cannot apply this file.',
      zh: 'Deck 无法应用此文件。',
      seen: seen.join('\n'),
      remedy: { en: 'Resolve these problems and repeat the command.', zh: '请解决这些问题后重新执行命令。' },
    }),
    EXIT.rejected,
  );

/** Throws if the file asks for something that this command or this token cannot do. */
export function requirePossible({ findings, steps, role }: Plan, { wanted: { source }, context }: Job): void {
  const errors = findings.filter(forbids);
  if (errors.length > 0)
    throw blocked(linesOf(errors, ({ field }) => (field ? source.at(field) : source.file), context));
  if (role === 'administrator' || context.flags['dry-run'] || !steps.some(({ path }) => path)) return;
  const error = new AppError('APPLY-ROLE', {
    en: 'Only an administrator can change backup policies, schedules and the environment.',
    zh: '只有管理员才能修改备份策略、备份计划和环境。',
    remedy: {
      en: 'Use an administrator’s token, or undo those edits.',
      zh: '请使用管理员令牌，或撤销这些修改。',
    },
  });
  throw failure(error, EXIT.rejected);
}

export function printPlan({ steps, environment }: Plan, { wanted: { name }, context: { out } }: Job): void {
  const { en, zh } = withEnvironment(name, environment);
  out.line({ en: `Plan for ${en}:`, zh: `${zh} 的变更计划：` });
  const none = out.t({ en: 'none', zh: '（无）' });
  for (const [index, { title, differences }] of steps.entries()) {
    out.line(`${index + 1}. ${out.t(title)}`);
    for (const { field, wanted = none, actual = none } of differences)
      out.line(`     ${field}: ${actual} → ${wanted}`);
  }
}

export async function reviewOf({ operation, input }: Step, { id, context }: Job): Promise<Reviewed> {
  if (operation === 'resume')
    return { review: await context.api.query<Review>(`/runs/${input?.runId}/resume/review`) };
  return readReview(`/clusters/${id}/operations/${operation}`, { input }, context);
}

/** Reviews every step that can be reviewed before the first one starts. Throws if one is blocked. */
export async function reviewAll({ steps }: Plan, job: Job): Promise<void> {
  const { context } = job;
  const { out, flags } = context;
  const errors: string[] = [];
  for (const [index, step] of steps.entries()) {
    if (step.path) continue;
    const mayClear = index > 0 && step.dependent;
    const found =
      step.input &&
      (await reviewOf(step, job).catch((error: unknown): undefined => {
        if (!(mayClear && error instanceof Failure && error.exitCode === EXIT.rejected)) throw error;
      }));
    const review = found?.review;
    out.progress('');
    const hasHostFault = review?.findings.some((each) => forbids(each) && isHostFault(each.rule));
    if (!review || (review.blocked && mayClear && !hasHostFault)) {
      out.progress({
        en: `${step.title.en}: reviewed when its turn comes, because it needs an earlier step, an upload or a new host.`,
        zh: `${step.title.zh}：依赖前面的步骤、文件上传或新主机，轮到该步骤时再检查。`,
      });
      continue;
    }
    Object.assign(step, found);
    if (!endsWithReview(context)) printReview(review, context);
    const mayBeFrozen = flags['dry-run'] || flags['override-freeze'] || review.needsApproval;
    const stops = review.findings.filter((each) =>
      each.rule === 'CHANGE-FROZEN' ? !mayBeFrozen : forbids(each),
    );
    errors.push(...linesOf(stops, ({ fix }) => out.t(step.title) + (fix ? ' [--fix]' : ''), context));
  }
  if (errors.length > 0) throw blocked(errors);
}

/** Names every flag that the plan still needs, if any. */
export function neededFlags({ steps, findings }: Plan, { context: { flags } }: Job): Text | undefined {
  // With --interactive, each step asks when its turn comes.
  const unasked = flags.interactive && !flags['dry-run'] ? [] : steps;
  const all = [...findings, ...unasked.flatMap(({ review }) => review?.findings ?? [])];
  const consent = missingFlags(
    {
      findings: [...new Map(all.map((each) => [tokenOf(each), each])).values()],
      word: unasked.find(({ review }) => review?.word)?.review?.word,
    },
    flags,
  );
  const removals = steps
    .flatMap(({ removes = [] }) => removes)
    .filter((name) => !flags.remove?.includes(name))
    .map((name) => `\n  --remove ${quote(name)}`)
    .join('');
  if (!removals) return consent;
  return {
    en: `The file removes or reduces what the cluster has. If it is out of date, correct it: "deck export" shows the cluster as it is. Otherwise add:${removals}\n${consent?.en ?? ''}`.trimEnd(),
    zh: `此文件会移除或缩减集群的现有内容。如果文件已过时，请参照“deck export”的输出修正；否则请添加：${removals}\n${consent?.zh ?? ''}`.trimEnd(),
  };
}

export function requireFlags(plan: Plan, job: Job): void {
  const remedy = neededFlags(plan, job);
  if (!remedy) return;
  const error = new AppError('APPLY-UNCONFIRMED', {
    en: 'The plan needs your confirmation.',
    zh: '此计划需要确认。',
    remedy,
  });
  throw failure(error, EXIT.rejected);
}
