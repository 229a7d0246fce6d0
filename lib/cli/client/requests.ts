import type { RequestView } from '@/lib/api/requests/approvals';
import type { Started } from '@/lib/change-control/schemas';
import { reviewWords } from '@/lib/change-control/state-names';
import type { Difference } from '@/lib/core/changes/differences';
import { withEnvironment } from '@/lib/core/names/cluster-environment';
import { singleLine } from '@/lib/core/show';
import type { Locale, Text } from '@/lib/core/text';
import { auditPairs, labelled } from '@/lib/platform/audit/sentences';
import { UsageError } from '../usage-error';
import { askToContinue } from './ask';
import { printSections } from './consent';
import type { ClientCommand, Context } from './context';
import { diffText } from './diff-text';
import { EXIT } from './failure';
import { finish, followStart } from './follow';
import { postStart } from './interrupt';
import { printFindings, startOptions } from './start';

async function pathOf(id: string, { api, flags }: Context): Promise<string> {
  if (!flags.cluster)
    throw new UsageError({ en: 'requests needs --cluster NAME', zh: 'requests 需要 --cluster NAME' });
  return `/clusters/${(await api.cluster(flags.cluster)).id}/requests/${encodeURIComponent(id)}`;
}

function overrideText({ overrideReason, overriddenBy, overrideUntil: until }: RequestView): Text | undefined {
  if (!overrideReason) return undefined;
  const reason = singleLine(overrideReason);
  return {
    en: `This request overrides the change freeze${until ? ` that lasts until ${until}` : ''}. Reason given by ${overriddenBy ?? 'an administrator'}: ${reason}`,
    zh: `该申请将在冻结期${until ? `（至 ${until}）` : ''}内强制执行。${overriddenBy ?? '管理员'} 填写的原因：${reason}`,
  };
}

function changeText(change: Difference): Text {
  const line = (locale: Locale): string =>
    auditPairs({ action: 'change.request', details: { changes: [change] } }, locale)
      .map((pair) => singleLine(labelled(pair, locale)))
      .join();
  return { en: line('en'), zh: line('zh') };
}

function printRequest(request: RequestView, context: Context): void {
  const { title, requestedBy, note, startAt, now } = request;
  const review = now?.review ?? request.review;
  const { out } = context;
  out.progress(`${out.t(withEnvironment(title, request.environment))} (${requestedBy})`);
  const start = startAt && { en: `Start time: ${startAt}`, zh: `开始时间：${startAt}` };
  const terms = [overrideText(request), start, singleLine(note)];
  for (const line of [
    ...terms,
    ...(review.meaning ?? []),
    ...(review.changes?.map(changeText) ?? review.parameters.map((pair) => pair.join(': '))),
    review.stages.length + review.findings.length > 0 &&
      (now?.review ? reviewWords.current : reviewWords.stored),
  ])
    if (line) out.progress(`  ${out.t(line)}`);
  for (const { key, lines } of review.diffs) out.progress(`${key}\n${diffText(lines)}`);
  const findings = review.findings.map((each) => ({ ...each, key: each.rule }));
  printSections({ summary: review.summary, findings }, printFindings, context);
  if (now?.changed.length) out.progress(reviewWords.changed);
  for (const line of now?.changed ?? []) out.progress(`  ${out.t(line)}`);
  const problem = request.error ?? now?.obstacle;
  if (problem) out.problem(problem);
}

/** Shows a request with the cluster as it is now, and with --yes approves it. */
export const approve: ClientCommand = async (id, context) => {
  const { api, out, flags } = context;
  const path = await pathOf(id, context);
  const request = await api.get<RequestView>(`${path}?fresh=true`);
  printRequest(request, context);
  await askToContinue(context, request.environment);
  if (!flags.yes && !flags.interactive) {
    if (request.state === 'pending' && !request.now?.obstacle)
      out.progress({ en: 'To approve, add: --yes', zh: '如需批准，请添加：--yes' });
    return finish({ request, exitCode: EXIT.rejected }, context);
  }
  const started = await postStart<Started | { state: 'applied' }>(
    context,
    `${path}/approve`,
    startOptions(flags),
  );
  if (started.state !== 'applied')
    return finish(await followStart(started, request.clusterId, context), context);
  out.line({ en: `Request ${id} is approved and in effect.`, zh: `申请 ${id} 已批准并生效。` });
  return finish({ request: await api.get<RequestView>(path), exitCode: EXIT.ok }, context);
};

export const withdraw: ClientCommand = async (id, context) => {
  const request = await context.api.post<RequestView>(`${await pathOf(id, context)}/withdraw`);
  context.out.line({ en: `Request ${id} is withdrawn.`, zh: `申请 ${id} 已撤回。` });
  return finish({ request, exitCode: EXIT.ok }, context);
};
