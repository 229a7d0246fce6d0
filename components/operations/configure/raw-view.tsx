'use client';

import { useDeferredValue } from 'react';
import { Button } from '@/components/ui/button';
import { DiffView } from '@/components/ui/diff-view';
import { Panel } from '@/components/ui/panel';
import type { CurrentDocument } from '@/lib/core/config/document';
import { entriesIn } from '@/lib/core/config/edit';
import { withLineEndings } from '@/lib/core/config/lines';
import { withoutBom } from '@/lib/core/encoding/bom';
import { useT } from '@/lib/core/i18n/client';
import { diffLines } from '@/lib/runs/diff';
import { isEditable, useConfig } from './config-provider';

const unix = (text: string): string => text.replace(/\r\n?/g, '\n');

/** A config file as text, with its diff against the cluster's current version. */
export function RawView({ document }: { document: CurrentDocument }) {
  const t = useT();
  const config = useConfig();
  const text = config.text(document.key) ?? document.text;
  const typed = useDeferredValue(text);
  const draft = config.drafts[document.key];
  const converted = withoutBom(unix(text));
  const entries = entriesIn(document.kind, typed).length;
  return (
    <Panel
      title={<span className="font-mono text-sm">{document.key}</span>}
      actions={
        <>
          <span className="text-sm text-muted">
            {t({ en: `${entries} entries`, zh: `${entries} 个条目` })}
          </span>
          {converted !== text && isEditable(config.mayEdit, document) ? (
            <Button small onClick={() => config.edit(document.key, converted)}>
              {t({ en: 'Convert to LF without BOM', zh: '转换为 LF 并去除 BOM' })}
            </Button>
          ) : null}
          {draft ? (
            <Button small onClick={() => config.discard(document.key)}>
              {t({ en: 'Discard these edits', zh: '放弃此处修改' })}
            </Button>
          ) : null}
        </>
      }
    >
      {document.source === 'group' ? (
        <p className="px-4 pt-2 text-sm text-muted">
          {t({
            en: 'Comments that you type here are not saved, because the controllers’ Raft group stores settings but not comments. Comments that are already in the config files are kept.',
            zh: 'Raft 组只保存配置项，在此输入的注释不会保存；各控制节点文件中已有的注释会保留。',
          })}
        </p>
      ) : null}
      <textarea
        aria-label={t({ en: `Text of ${document.key}`, zh: `${document.key} 的文本` })}
        className="block w-full resize-y bg-panel px-4 py-2 font-mono text-sm text-ink"
        rows={Math.min(24, text.split('\n').length + 2)}
        wrap="off"
        spellCheck={false}
        readOnly={!isEditable(config.mayEdit, document)}
        // A textarea supports only one newline style, so the file's own line endings are restored.
        value={unix(text)}
        onChange={(event) => config.edit(document.key, withLineEndings(text, event.target.value))}
      />
      {draft ? (
        <div className="border-line border-t">
          <h3 className="px-4 pt-2 font-medium text-sm">
            {t({ en: 'Changes from the current version', zh: '与当前版本的差异' })}
          </h3>
          <DiffView
            lines={diffLines(draft.base, typed)}
            label={t({ en: `Differences of ${document.key}`, zh: `${document.key} 的差异` })}
          />
        </div>
      ) : null}
    </Panel>
  );
}
