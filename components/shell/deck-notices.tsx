import { Notice } from '@/components/ui/notice';
import type { RoleName } from '@/lib/core/access/roles';
import { getT } from '@/lib/core/i18n/locale';
import type { Text } from '@/lib/core/text';
import type { OwnState } from '@/lib/monitoring/status/own-state';

const demo: Text = {
  en: 'Demo: DolphinDB is simulated, and everything is deleted when the demo stops.',
  zh: '演示环境：DolphinDB 为模拟器，演示结束后所有数据都会删除。',
};

function certificateWarning({ expires, isGenerated }: NonNullable<OwnState['certificate']>): Text {
  const day = expires.toISOString().slice(0, 10);
  const isOver = expires.getTime() < Date.now();
  const remedy = isGenerated
    ? {
        en: 'Restart Deck to generate a new one, then give it to the scripts that trust the old one.',
        zh: '请重启 Deck 以生成新证书，并更新各脚本所信任的证书。',
      }
    : {
        en: 'Replace the certificate files, then run “systemctl reload deck” or send SIGHUP to the Deck process.',
        zh: '请替换证书文件，然后执行“systemctl reload deck”或向 Deck 发送 SIGHUP。',
      };
  return {
    en: `Deck’s HTTPS certificate ${isOver ? 'expired' : 'expires'} on ${day}. ${remedy.en}`,
    zh: `Deck 的 HTTPS 证书${isOver ? '已' : '将'}于 ${day} 到期。${remedy.zh}`,
  };
}

const backupWarning = (failure: string): Text => ({
  en: `The daily backup of Deck failed (${failure}). Check the free space and permissions of the backup directory. Deck tries again every 15 minutes.`,
  zh: `Deck 的每日备份失败（${failure}）。请检查备份目录的剩余空间和权限。Deck 每 15 分钟重试一次。`,
});

/** Notices about Deck itself, above every page. Only administrators get the warnings, because only they can act. */
export async function DeckNotices({ role, state }: { role: RoleName; state: OwnState }) {
  const t = await getT();
  const { certificate, isDemo } = state;
  const { failure } = state.backup;
  const warnings = [
    ...(certificate?.isDue ? [certificateWarning(certificate)] : []),
    ...(failure ? [backupWarning(failure)] : []),
  ];
  const shown = [...(isDemo ? [demo] : []), ...(role === 'administrator' ? warnings : [])];
  return shown.map((text) => (
    <div key={text.en} className="mb-4">
      <Notice kind={text === demo ? 'info' : 'warning'}>{t(text)}</Notice>
    </div>
  ));
}
