'use client';

import { useDeferredValue, useState } from 'react';
import { Notice } from '@/components/ui/notice';
import type { CurrentDocument } from '@/lib/core/config/document';
import { useT } from '@/lib/core/i18n/client';
import { workersOf } from '@/lib/core/topology/node-rows';
import { ChoiceBar } from './choice-bar';
import { useConfig } from './config-provider';
import { DocumentSources } from './document-sources';
import { EffectiveView } from './effective-view';
import { LiveEditor } from './live-editor';
import { LiveFindings } from './live-findings';
import { Loaded } from './loaded';
import { RawView } from './raw-view';
import { RestartMarks } from './restart-marks';

/** Shows cluster.cfg as a form, as one node's effective values, or as text. With `node`, opens on that node's values. */
export function NodesConfig({ node }: { node: string | undefined }) {
  const t = useT();
  return (
    <Loaded>
      {(documents) => {
        const document = documents.find((d) => d.key === 'cluster.cfg');
        if (document) return <Views key={node} document={document} node={node} />;
        return (
          <Notice kind="warning">
            {t({ en: 'This cluster has no cluster.cfg.', zh: '此集群没有 cluster.cfg。' })}
          </Notice>
        );
      }}
    </Loaded>
  );
}

function Views({ document, node }: { document: CurrentDocument; node: string | undefined }) {
  const t = useT();
  const { view, text } = useConfig();
  const aliases = workersOf(view?.nodes ?? []);
  const asked = aliases.find((alias) => alias === node);
  const [shown, setShown] = useState<'form' | 'effective' | 'text'>(asked ? 'effective' : 'form');
  const now = text(document.key) ?? document.text;
  const deferred = useDeferredValue(now);
  return (
    <div className="flex max-w-[88rem] flex-col gap-3">
      <DocumentSources documents={[document]}>
        <ChoiceBar
          label={t({ en: 'View', zh: '视图' })}
          value={shown}
          choices={[
            { value: 'form', text: t({ en: 'Form', zh: '表单' }) },
            { value: 'effective', text: t({ en: 'Effective values', zh: '节点实际取值' }) },
            { value: 'text', text: t({ en: 'Text', zh: '文本' }) },
          ]}
          onChoose={setShown}
        />
      </DocumentSources>
      <RestartMarks brief />
      <LiveFindings of={(finding) => finding.file === document.key} />
      {shown === 'form' ? <LiveEditor kind="cluster.cfg" documents={[document]} aliases={aliases} /> : null}
      {shown === 'effective' ? <EffectiveView text={deferred} aliases={aliases} first={asked} /> : null}
      {shown === 'text' ? <RawView document={document} /> : null}
    </div>
  );
}
