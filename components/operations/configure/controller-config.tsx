'use client';

import { useState } from 'react';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import type { CurrentDocument } from '@/lib/core/config/document';
import { useT } from '@/lib/core/i18n/client';
import { ChoiceBar } from './choice-bar';
import { useConfig } from './config-provider';
import { DocumentSources } from './document-sources';
import { LiveEditor } from './live-editor';
import { LiveFindings } from './live-findings';
import { Loaded } from './loaded';
import { OverrideNotice } from './override-notice';
import { cellClass } from './parameter-input';
import { RawView } from './raw-view';
import { RestartMarks } from './restart-marks';

type FileName = 'controller.cfg' | 'agent.cfg' | 'dolphindb.cfg';

/** Edits every controller.cfg and agent.cfg, or dolphindb.cfg: together, individually, or as text. `node` is selected initially. */
export function ControllerConfig({ node }: { node: string | undefined }) {
  return <Loaded>{(documents) => <Files key={node} documents={documents} node={node} />}</Loaded>;
}

const everyone = '*';

const fileOf = ({ kind }: CurrentDocument): FileName =>
  kind === 'agent.cfg' || kind === 'dolphindb.cfg' ? kind : 'controller.cfg';

function Files({ documents, node }: { documents: CurrentDocument[]; node: string | undefined }) {
  const t = useT();
  const { drafts, view: config } = useConfig();
  const capabilities = useCapabilities();
  const asked = capabilities.controllers
    ? documents.find((d) => d.alias === node && d.kind === fileOf(d))
    : documents[0];
  const [file, setFile] = useState<FileName>(asked ? fileOf(asked) : 'controller.cfg');
  const [scope, setScope] = useState(asked?.alias ?? everyone);
  const [view, setView] = useState<'form' | 'text'>('form');
  const all = documents.filter((d) => d.kind === file);
  const one = all.find((d) => d.alias === scope);
  const shown = one ? [one] : all;
  return (
    <div className="flex max-w-[88rem] flex-col gap-3">
      <DocumentSources documents={all}>
        {capabilities.controllers ? (
          <>
            <ChoiceBar
              label={t({ en: 'File', zh: '文件' })}
              value={file}
              choices={[
                { value: 'controller.cfg', text: 'controller.cfg' },
                { value: 'agent.cfg', text: 'agent.cfg' },
              ]}
              onChoose={(next) => {
                setFile(next);
                setScope(everyone);
              }}
            />
            <label className="flex items-center gap-2 text-sm">
              {t({ en: 'Edit', zh: '编辑' })}
              <select
                aria-label={t({ en: 'What to edit', zh: '编辑范围' })}
                className={`${cellClass} font-sans`}
                value={one ? scope : everyone}
                onChange={(event) => setScope(event.target.value)}
              >
                <option value={everyone}>
                  {file === 'controller.cfg'
                    ? t({ en: 'all controllers together', zh: '全部控制节点（统一）' })
                    : t({ en: 'all agents together', zh: '全部代理节点（统一）' })}
                </option>
                {all.map((d) => (
                  <option key={d.key} value={d.alias}>
                    {d.alias}
                    {drafts[d.key] ? ' •' : ''}
                  </option>
                ))}
              </select>
            </label>
          </>
        ) : null}
        <ChoiceBar
          label={t({ en: 'View', zh: '视图' })}
          value={view}
          choices={[
            { value: 'form', text: t({ en: 'Form', zh: '表单' }) },
            { value: 'text', text: t({ en: 'Text', zh: '文本' }) },
          ]}
          onChoose={setView}
        />
      </DocumentSources>
      <OverrideNotice
        overrides={config?.overrides.filter(({ alias }) => shown.some((d) => d.alias === alias)) ?? []}
      />
      <RestartMarks brief />
      <LiveFindings of={(finding) => finding.file?.startsWith(file) ?? false} />
      {view === 'form' ? (
        <LiveEditor key={file} kind={file} documents={all} scope={one?.alias} />
      ) : (
        shown.map((d) => <RawView key={d.key} document={d} />)
      )}
    </div>
  );
}
