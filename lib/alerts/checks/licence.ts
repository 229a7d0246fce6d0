import { counted, type Text } from '@/lib/core/text';
import { licenceDaysLeft } from '@/lib/core/time/licence-days';
import { firstExpiry } from '@/lib/monitoring/status/first-expiry';
import { type Checks, type Observed, type Scene, type Setting, standard } from './check';
import { listing, nodesOf } from './results';

function daysLeft(scene: Scene): { days: number; last: string; licence: Text } | undefined {
  const { status, facts, now } = scene;
  const usual = status?.licenceExpires ?? facts.licenceExpires;
  const { last, aliases } = firstExpiry(usual, facts.olderLicences, nodesOf(scene));
  const days = licenceDaysLeft(last, new Date(now));
  if (last === undefined || days === undefined) return undefined;
  if (aliases.length === 0) return { days, last, licence: { en: 'The licence', zh: '授权许可' } };
  const { message } = listing('', aliases, '', ({ en, zh }) => ({
    en: `The licence of ${en}`,
    zh: `节点 ${zh} 的授权许可`,
  }));
  return { days, last, licence: message };
}

export const licenceChecks = {
  'licence-expired': {
    name: { en: 'Licence expired', zh: '授权许可已过期' },
    explanation: {
      en: 'The licence has expired. Stopped nodes cannot start.',
      zh: '授权许可已过有效期，节点将无法再启动。',
    },
    remedy: {
      en: 'Get a new licence from DolphinDB and install it on the cluster’s Maintenance → Licence page. Then start any stopped nodes.',
      zh: '请向 DolphinDB 官方获取新的授权许可文件，在集群的“运维 → 授权许可”页更换，然后启动已退出的节点。',
      targets: ['page licence'],
    },
    standard: standard('critical', 60, 60),
    nature: 'broken',
    source: 'licence',
    fixPage: 'licence',
    *judge(scene: Scene): Iterable<Observed> {
      const left = daysLeft(scene);
      if (!left) return;
      yield {
        state: left.days < 0 ? 'bad' : 'good',
        message: {
          en: `${left.licence.en} expired on ${left.last}.`,
          zh: `${left.licence.zh}已于 ${left.last} 过期。`,
        },
        seen: left.last,
      };
    },
  },
  'licence-expiring': {
    name: { en: 'Licence expiring', zh: '授权许可即将到期' },
    explanation: {
      en: 'The licence expires within the number of days set in this rule.',
      zh: '授权许可将在本规则设定的天数内到期。',
    },
    remedy: {
      en: 'Order a new licence now and install it on the cluster’s Maintenance → Licence page. Replacing a licence usually needs no downtime.',
      zh: '请尽快申请新的授权许可，在集群的“运维 → 授权许可”页更换，通常无需停止节点。',
      targets: ['page licence'],
    },
    limit: { unit: { en: 'days', zh: '天' }, min: 1, max: 365, step: 1, stricter: 'higher' },
    standard: standard('warning', 60, 60, 30),
    nature: 'risk',
    source: 'licence',
    fixPage: 'licence',
    *judge(scene: Scene, { threshold }: Setting): Iterable<Observed> {
      const left = daysLeft(scene);
      if (!left) return;
      const { days, last, licence } = left;
      yield {
        state: days >= 0 && days <= (threshold ?? 0) ? 'bad' : 'good',
        message: {
          en: `${licence.en} expires in ${counted(days, 'day')}, on ${last}.`,
          zh: `${licence.zh}将于 ${last} 到期，剩余 ${days} 天。`,
        },
        seen: last,
      };
    },
  },
} satisfies Checks;
