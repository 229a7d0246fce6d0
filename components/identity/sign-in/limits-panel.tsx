'use client';

import { NumberField } from '@/components/form/number-field';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { type Limits, limitsOf } from '@/lib/identity/sign-in/limits';
import type { ProviderFields } from './provider-values';

/** The two waiting times of a provider. Each shows its default until it is set. */
export function LimitsPanel({ form }: { form: ProviderFields }) {
  const t = useT();
  const field = (key: keyof Limits) => ({
    ...form.field(`config.${key}`),
    value: limitsOf(form.values.config)[key],
    required: true,
  });
  return (
    <Panel title={t({ en: 'Pausing and revoking access', zh: '暂停与吊销' })}>
      <div className="grid grid-cols-2 gap-3 p-4">
        <NumberField
          label={{ en: 'Hours of failed checks before access pauses', zh: '检查失败多少小时后暂停权限' }}
          help={{
            en: 'If Deck cannot confirm users for this long, it signs them out and pauses their API tokens until a check succeeds.',
            zh: '超过此时长仍无法确认用户时，Deck 会让其退出登录并暂停其 API 令牌，直到检查成功。',
          }}
          {...field('pauseAfterHours')}
        />
        <NumberField
          label={{ en: 'Days before paused tokens are revoked', zh: '暂停多少天后吊销令牌' }}
          help={{
            en: 'The API tokens of a removed user pause at once, and resume if access returns within this time. Enter 0 to revoke them at once.',
            zh: '用户被移除后，其 API 令牌立即暂停；在此期限内恢复权限则令牌自动恢复。填 0 表示立即吊销。',
          }}
          {...field('revokeAfterDays')}
        />
      </div>
    </Panel>
  );
}
