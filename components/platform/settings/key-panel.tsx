'use client';

import type { ReactNode } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { Badge } from '@/components/ui/badge';
import { FoldRow } from '@/components/ui/fold-row';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { KeyView } from '@/lib/platform/settings/saved-key';

interface Props {
  view: KeyView;
}

function ConfirmForm({ view: { id, file, isApart } }: Props): ReactNode {
  const t = useT();
  const form = useRequestForm('confirmKey', {
    values: { copy: '' },
    success: { en: 'Your copy is correct.', zh: '密钥副本正确。' },
  });
  const risk = isApart
    ? {
        en: 'No backup contains this key, so you cannot restore Deck’s secrets without a copy.',
        zh: '任何备份都不含此密钥，没有副本就无法恢复 Deck 的机密信息。',
      }
    : {
        en: 'Until you save this key, Deck’s backups contain it, and anyone who reads one can obtain your SSH credentials.',
        zh: '保存此密钥之前，Deck 的备份都会包含它，任何拿到备份的人都能获得 SSH 凭据。',
      };
  return (
    <ActionForm
      form={form}
      verb={{ en: 'Confirm the copy', zh: '确认副本' }}
      className="flex max-w-3xl flex-col gap-3 p-4"
      buttonClass="self-start"
    >
      <p>{t(risk)}</p>
      <p className="break-words">
        {t({
          en: `Copy the file ${file} from Deck’s server to a safe place apart from the backups, such as a password manager. Name it “Deck key ${id}”.`,
          zh: `请将 Deck 服务器上的文件 ${file} 复制到备份之外的安全位置（如密码管理器），并命名为“Deck 密钥 ${id}”。`,
        })}
      </p>
      <NewPasswordField
        {...form.field('copy')}
        className="max-w-md"
        label={{ en: 'Paste your saved copy', zh: '粘贴已保存的副本' }}
        required
      />
    </ActionForm>
  );
}

/** Asks for a saved copy of Deck's key, or says when one was confirmed. The key itself never reaches the page. */
export function KeyPanel(props: Props): ReactNode {
  const t = useT();
  const { id, savedAt, holders } = props.view;
  const saved = savedAt !== undefined;
  const badge = (
    <Badge tone={saved ? 'running' : 'attention'}>
      {t(saved ? { en: 'saved', zh: '已保存' } : { en: 'not saved', zh: '未保存' })}
    </Badge>
  );
  return (
    <Panel title={t({ en: 'Encryption key', zh: '加密密钥' })} actions={badge}>
      {saved ? (
        <p className="p-4">
          {t({
            en: `Backups leave out key ${id}. To restore Deck on another machine, you need your saved copy. Confirmed: `,
            zh: `备份中不含密钥 ${id}。在其他机器上恢复 Deck 时，需要已保存的副本。确认时间：`,
          })}
          <Time at={savedAt} />
        </p>
      ) : (
        <ConfirmForm {...props} />
      )}
      {saved && holders.length > 0 ? (
        <FoldRow
          title={t({ en: 'Earlier backups that contain a key', zh: '仍包含密钥的旧备份' })}
          hint={holders.length}
        >
          <div className="flex flex-col gap-1 p-4">
            <p>
              {t({
                en: 'Delete these files and their copies when you no longer need them.',
                zh: '不再需要时，请删除这些文件及其副本。',
              })}
            </p>
            {holders.map((file) => (
              <p key={file} className="break-all font-mono text-sm">
                {file}
              </p>
            ))}
          </div>
        </FoldRow>
      ) : null}
    </Panel>
  );
}
