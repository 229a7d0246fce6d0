'use client';

import { type ReactNode, useEffect, useState } from 'react';
import { ChoiceBar } from '@/components/operations/configure/choice-bar';
import type { DraftProps } from '@/components/operations/configure/draft-editor';
import { lazily } from '@/components/ui/lazily';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import type { CfgName } from '@/lib/core/config/catalogue';
import { useT } from '@/lib/core/i18n/client';
import { capabilitiesOf } from '@/lib/core/topology/roles';

const loading = (
  <div className="grid h-96 place-items-center">
    <Spinner />
  </div>
);

// The parameter catalogue would take the page over its size limit.
const DraftEditor = lazily(
  async () => ({ default: (await import('@/components/operations/configure/draft-editor')).DraftEditor }),
  loading,
);

const clusterFiles: CfgName[] = ['controller.cfg', 'agent.cfg', 'cluster.cfg'];

/** A draft's settings, one file at a time. */
export function SettingsEditor(props: DraftProps): ReactNode {
  const t = useT();
  const [chosen, setChosen] = useState<CfgName>('controller.cfg');
  // Fields from the server would lose what is typed before the editor's code arrives.
  const [isMounted, setMounted] = useState(false);
  useEffect(() => setMounted(true), []);
  const { controllers } = capabilitiesOf(props.spec);
  return (
    <Panel
      title={t({ en: 'Settings', zh: '参数' })}
      actions={
        controllers ? (
          <ChoiceBar
            label={t({ en: 'File', zh: '文件' })}
            value={chosen}
            choices={clusterFiles.map((value) => ({ value, text: value }))}
            onChoose={setChosen}
          />
        ) : null
      }
    >
      {isMounted ? <DraftEditor {...props} kind={controllers ? chosen : 'dolphindb.cfg'} /> : loading}
    </Panel>
  );
}
