import type { Waivers } from '@/lib/api/requests/change-control';
import { actorName } from '@/lib/core/format/actor-name';
import type { Environment } from '@/lib/core/names/cluster-environment';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { UsageError } from '../usage-error';
import { askToContinue, notConfirmed } from './ask';
import type { ClientCommand, Context } from './context';
import { EXIT, Failure } from './failure';
import { followStart } from './follow';
import { type Column, rowsOf, STATE, timeOf } from './lists/list';

const columns: Column<Waivers['waivers'][number]>[] = [
  [{ en: 'CHECK', zh: '检查项' }, ({ check }) => check],
  [{ en: 'VERSION', zh: '版本' }, ({ version }) => version],
  [
    STATE,
    ({ inForce }) => (inForce ? { en: 'in force', zh: '生效中' } : { en: 'not in force', zh: '未生效' }),
  ],
  [{ en: 'BY', zh: '豁免人' }, ({ createdBy }) => actorName(createdBy)],
  [{ en: 'CREATED', zh: '豁免时间' }, ({ createdAt }) => timeOf(createdAt)],
  [{ en: 'GIVES UP', zh: '放弃的保护' }, ({ givesUp }) => givesUp],
];

export const list: ClientCommand = async (name, { api, out }) => {
  const view = await api.get<Waivers>(`/clusters/${(await api.cluster(name)).id}/waivers`);
  out.result(view);
  if (view.waivers.length > 0) out.table(rowsOf(columns, view.waivers));
  else if (!out.json) out.progress({ en: 'No check is waived.', zh: '没有已豁免的检查。' });
  return EXIT.ok;
};

/** Deck's list decides, because it may be newer than this command. */
async function namedCheck(
  name: string,
  { api, args = [] }: Context,
): Promise<{ id: string; environment: Environment | undefined; path: string; check: string; givesUp: Text }> {
  const { id, environment } = await api.cluster(name);
  const path = `/clusters/${id}/waivers`;
  const { checks } = await api.get<Waivers>(path);
  const [, wanted = ''] = args;
  const found = checks.find(({ check }) => check === wanted);
  if (found) return { id, environment, path, ...found };
  const names = checks.map(({ check }) => check);
  throw new UsageError({
    en: `${show(wanted)} is not a check that can be waived: give one of ${names.join(', ')}`,
    zh: `${show(wanted)} 不是可豁免的检查，可选值：${names.join('、')}`,
  });
}

export const add: ClientCommand = async (name, context) => {
  const { api, out, flags } = context;
  const { id, environment, path, check, givesUp } = await namedCheck(name, context);
  out.progress({
    en: `With a waiver of the check “${check}”: ${givesUp.en}`,
    zh: `豁免“${check}”检查后：${givesUp.zh}`,
  });
  if (!flags.yes && !flags.interactive)
    throw notConfirmed({ en: 'To waive the check, add: --yes', zh: '如需豁免，请添加：--yes' });
  await askToContinue(context, environment);
  let view: Waivers;
  try {
    view = await api.post<Waivers>(path, { check });
  } catch (error) {
    const requestId = error instanceof Failure && error.problem.requestId;
    if (!requestId) throw error;
    const { exitCode, request } = await followStart({ state: 'waiting', requestId }, id, context);
    out.result({ request });
    if (exitCode !== EXIT.ok) return exitCode;
    view = await api.get<Waivers>(path);
  }
  out.line({
    en: `The check “${check}” is waived while the cluster runs ${view.version ? `DolphinDB ${view.version}` : 'this version'}.`,
    zh: `已豁免“${check}”检查，在集群运行${view.version ? ` DolphinDB ${view.version} ` : '当前版本'}期间有效。`,
  });
  out.result(view);
  return EXIT.ok;
};

export const revoke: ClientCommand = async (name, context) => {
  const { api, out } = context;
  const { path, check } = await namedCheck(name, context);
  out.result(await api.post<Waivers>(`${path}/revoke`, { check }));
  out.line({ en: `The check “${check}” is no longer waived.`, zh: `已撤销“${check}”检查的豁免。` });
  return EXIT.ok;
};
