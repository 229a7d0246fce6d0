import { AppError } from '@/lib/core/errors/errors';
import { zoned } from '@/lib/core/format/zones';
import type { Remedy, Text } from '@/lib/core/text';
import type { Freeze } from './calendar';

/** Describes how long a freeze lasts. */
export function frozenText({ to }: Freeze, zone: string): Text {
  if (to === null)
    return {
      en: 'A change freeze blocks disruptive changes to this cluster for at least the next five weeks.',
      zh: '该集群处于变更冻结期，至少五周内不能执行影响业务的变更。',
    };
  return {
    en: `A change freeze blocks disruptive changes to this cluster until ${zoned(to, zone)}.`,
    zh: `该集群处于变更冻结期，${zoned(to, zone)} 之前不能执行影响业务的变更。`,
  };
}

export const frozenRemedy: Remedy = {
  en: 'Choose a start time after the freeze. An administrator can override the freeze by giving a reason.',
  zh: '请选择冻结期之后的开始时间。管理员可以填写原因后强制执行。',
  targets: ['field startAt', 'field overrideReason'],
};

export const frozen = (freeze: Freeze, zone: string): AppError =>
  new AppError('CHANGE-FROZEN', { ...frozenText(freeze, zone), remedy: frozenRemedy });

export const approvalNeeded = (): AppError =>
  new AppError('CHANGE-APPROVAL-NEEDED', {
    en: 'A second user must approve changes to this cluster.',
    zh: '该集群的变更需要另一位用户审批。',
    remedy: {
      en: 'Start the operation again to request approval.',
      zh: '请重新发起操作并提交审批。',
    },
  });

export const overrideForbidden = (): AppError =>
  new AppError('CHANGE-OVERRIDE-FORBIDDEN', {
    en: 'Only an administrator can override a freeze.',
    zh: '只有管理员可以在冻结期内强制执行。',
  });

export const selfApproval = (): AppError =>
  new AppError('CHANGE-SELF-APPROVAL', {
    en: 'You cannot approve a request that you or one of your API tokens made.',
    zh: '不能审批您本人或您的 API 令牌提交的申请。',
    remedy: {
      en: 'Ask another operator of this cluster to approve the request.',
      zh: '请联系该集群的其他操作员审批。',
    },
  });

export const selfOverride = (): AppError =>
  new AppError('CHANGE-SELF-OVERRIDE', {
    en: 'You cannot approve your own override of the change freeze.',
    zh: '不能审批您本人提出的冻结期强制执行。',
    remedy: {
      en: 'Ask the requester or another operator of this cluster to approve the request, or choose a start time after the freeze.',
      zh: '请联系申请人或该集群的其他操作员审批，或选择冻结期之后的开始时间。',
      targets: ['field startAt'],
    },
  });

export const planChanged = (): AppError =>
  new AppError('CHANGE-PLAN-CHANGED', {
    en: 'The cluster has changed since this change request was made, so the request is out of date.',
    zh: '提交申请后集群已发生变化，申请内容已过时。',
    remedy: {
      en: 'Review the change again, and make a new request.',
      zh: '请重新检查该变更，并再次提交申请。',
    },
  });

export const notOpen = (): AppError =>
  new AppError('CHANGE-NOT-OPEN', {
    en: 'This change request is closed: it has been decided or withdrawn, or is no longer valid.',
    zh: '该申请已处理或已失效。',
    remedy: { en: 'Check the state of the request.', zh: '请查看该申请的当前状态。' },
  });

export const badStartTime = (text: Text): AppError =>
  new AppError('CHANGE-START-TIME', { ...text, fields: { startAt: text } });

export const rightsLost = (user: string): AppError =>
  new AppError('CHANGE-RIGHTS-LOST', {
    en: `${user} no longer has permission to run the requested operation.`,
    zh: `${user} 已不再具有该申请所需的权限。`,
    remedy: { en: 'Start the operation again.', zh: '请重新发起操作。' },
  });

export const tokenExpires = (name: string): AppError =>
  new AppError('CHANGE-TOKEN-EXPIRES', {
    en: `The API token ${name} expires before the start time, so the run could not start.`,
    zh: `API 令牌 ${name} 将在开始时间之前过期，届时任务无法开始。`,
    remedy: {
      en: 'Choose an earlier start time, or use a token that is still valid then.',
      zh: '请选择更早的开始时间，或改用届时仍有效的令牌。',
    },
  });

export const missed = (): AppError =>
  new AppError('CHANGE-MISSED', {
    en: 'The run could not start within 15 minutes of its scheduled time. Either Deck was not running, or the cluster was busy with another operation.',
    zh: '任务未能在预定时间后的 15 分钟内开始：当时 Deck 未运行，或集群正在执行其他任务。',
    remedy: { en: 'Start the operation again.', zh: '请重新发起操作。' },
  });
