'use client';

import { useState } from 'react';
import { CopyButton } from '@/components/ui/copy-button';
import { cx } from '@/components/ui/cx';
import { useHostName } from '@/components/ui/host-names';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { Expansion, RenderedFile } from '@/lib/operations/deploy/check-draft';

const idOf = (file: RenderedFile) => `${file.address}/${file.installation}/${file.name}`;

/** The files as they will be written on each host, and how wildcards expand. */
export function FilePreview({ files, expansions }: { files: RenderedFile[]; expansions: Expansion[] }) {
  const t = useT();
  const nameOf = useHostName();
  const [chosen, setChosen] = useState<string>();
  const file = files.find((f) => idOf(f) === chosen) ?? files[0];
  const hosts = [...new Set(files.map((f) => f.address))];
  return (
    <Panel title={t({ en: 'File preview', zh: '文件预览' })}>
      <details>
        <summary className="cursor-pointer px-4 py-2 font-medium">
          {t({ en: 'Show the files of each host', zh: '查看各主机的文件' })}
        </summary>
        <div className="border-line border-t grid grid-cols-[13rem_minmax(0,1fr)]">
          <ul className="border-line border-r p-2 text-sm">
            {hosts.map((host) => (
              <li key={host}>
                <p className="px-2 pt-1 font-medium">{nameOf(host)}</p>
                <ul>
                  {files
                    .filter((f) => f.address === host)
                    .map((f) => (
                      <li key={idOf(f)}>
                        <button
                          type="button"
                          aria-pressed={file && idOf(f) === idOf(file)}
                          className={cx(
                            'w-full rounded px-2 py-0.5 text-left font-mono',
                            file && idOf(f) === idOf(file)
                              ? 'bg-raised font-semibold'
                              : 'text-muted hover:bg-raised',
                          )}
                          onClick={() => setChosen(idOf(f))}
                        >
                          {f.installation > 1 ? `${f.installation}/` : ''}
                          {f.name}
                        </button>
                      </li>
                    ))}
                </ul>
              </li>
            ))}
          </ul>
          {file ? (
            <div className="min-w-0">
              <p className="flex items-center gap-2 border-line border-b px-3 py-1 font-mono text-xs text-muted">
                {file.address} · {file.name}
                <CopyButton text={file.content} />
              </p>
              {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
              <pre tabIndex={0} className="max-h-96 overflow-auto p-3 font-mono text-xs">
                {file.content}
              </pre>
            </div>
          ) : (
            <p className="p-4 text-muted">
              {t({ en: 'Nothing to show until the errors are fixed.', zh: '修正错误后即可预览。' })}
            </p>
          )}
        </div>
        {expansions.length > 0 ? <Expansions rows={expansions} /> : null}
      </details>
    </Panel>
  );
}

function Expansions({ rows }: { rows: Expansion[] }) {
  const t = useT();
  return (
    <div className="border-line border-t p-4">
      <h3 className="mb-1 font-medium">
        {t({
          en: 'Node-specific settings and the nodes they apply to',
          zh: '针对特定节点的配置及其适用的节点',
        })}
      </h3>
      <ul className="flex flex-col gap-2 text-sm">
        {rows.map((row) => (
          <li key={row.line}>
            <p className="font-mono">{row.line}</p>
            {row.nodes.length === 0 ? (
              <p className="text-attention">{t({ en: 'matches no node', zh: '未匹配任何节点' })}</p>
            ) : null}
            <ul className="pl-4 font-mono text-xs text-muted">
              {row.nodes.map((node) => (
                <li key={node.alias}>
                  {node.alias} → {node.value}
                </li>
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </div>
  );
}
