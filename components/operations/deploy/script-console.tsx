'use client';

import { Play } from 'lucide-react';
import { useState } from 'react';
import { Button } from '@/components/ui/button';
import { Options, SelectField } from '@/components/ui/field';
import { lazily } from '@/components/ui/lazily';
import { Panel } from '@/components/ui/panel';
import { DatabaseTree, useDatabases } from '@/components/workspace/query/database-tree';
import type { Ran } from '@/components/workspace/query/requests';
import { useT } from '@/lib/core/i18n/client';
import type { TutorialScript } from '@/lib/operations/deploy/tutorial-scripts';
import { withScript } from '@/lib/operations/deploy/wizard-edits';
import { pageRows, useScript } from './use-script';
import { useWizardEdits } from './wizard-edits';

const Editor = lazily(() => import('@/components/workspace/query/code-editor'), <div className="h-9" />);

// Loaded with the first result, to keep the page within its size limit.
const results = () => import('@/components/workspace/query/result-view');
const DoneBadge = lazily(async () => ({ default: (await results()).DoneBadge }));
const ResultView = lazily(async () => ({ default: (await results()).ResultView }));

interface Props {
  clusterId: string;
  step: 'database' | 'query';
  nodes: string[];
  /** The label of the node selector. */
  nodeLabel: string;
  scripts: TutorialScript[];
  /** The cluster is running, so its databases can be queried. */
  started: boolean;
  isDone: boolean;
  /** The scripts read rows that step 5 has not inserted yet. */
  awaitsRows: boolean;
}

/** A step's scripts, editable, run one after the other in one session on the chosen node. */
export function ScriptConsole({
  clusterId,
  step,
  nodes,
  nodeLabel,
  scripts,
  started,
  isDone,
  awaitsRows,
}: Props) {
  const t = useT();
  const [alias, setAlias] = useState(nodes[0] ?? '');
  const console = useScript(clusterId, alias);
  const tree = useDatabases(clusterId, started ? alias : '');
  const last = scripts.at(-1)?.id;
  const blocked =
    (alias === '' && t({ en: 'No node can run the script.', zh: '没有可用节点。' })) ||
    (awaitsRows && t({ en: 'Step 5 has not inserted its rows yet.', zh: '第 5 步尚未写入数据。' })) ||
    (console.running !== undefined && t({ en: 'A script is running.', zh: '脚本正在执行。' }));
  const next =
    started && !isDone && !awaitsRows && scripts.find(({ id }) => !console.ran[id] || console.ran[id].error);
  return (
    <div className="grid items-start gap-4 xl:grid-cols-[minmax(0,1fr)_16rem]">
      <div className="flex min-w-0 flex-col gap-4">
        <SelectField
          className="max-w-xs"
          label={nodeLabel}
          value={alias}
          onChange={(e) => setAlias(e.target.value)}
        >
          <Options of={nodes} />
        </SelectField>
        {scripts.map((script) => (
          <ScriptPanel
            key={script.id}
            clusterId={clusterId}
            script={script}
            isNext={script === next}
            ran={console.ran[script.id]}
            busy={console.running === script.id}
            blocked={blocked}
            onRun={(source) => console.run(script, source, script.id === last ? step : undefined)}
          />
        ))}
      </div>
      <DatabaseTree tree={tree} />
    </div>
  );
}

interface PanelProps {
  clusterId: string;
  script: TutorialScript;
  /** Its button is the page's main one. */
  isNext: boolean;
  ran: Ran | undefined;
  busy: boolean;
  blocked: string | false;
  onRun: (source: string) => void;
}

function ScriptPanel({ clusterId, script, isNext, ran, busy, blocked, onRun }: PanelProps) {
  const t = useT();
  const { edits, update } = useWizardEdits();
  const source = edits.scripts?.[script.id] ?? script.source;
  const setSource = (text: string) => update((before) => withScript(before, script.id, text, script.source));
  return (
    <Panel
      title={t(script.title)}
      actions={
        <>
          {ran ? <DoneBadge ran={ran} /> : null}
          {source === script.source ? null : (
            <Button small kind="quiet" onClick={() => setSource(script.source)}>
              {t({ en: 'Reset', zh: '还原' })}
            </Button>
          )}
          <Button
            small
            kind={isNext ? 'primary' : 'plain'}
            busy={busy}
            blocked={blocked}
            onClick={() => onRun(source)}
          >
            <Play aria-hidden className="size-3.5" />
            {t({ en: 'Run', zh: '执行' })}
          </Button>
        </>
      }
    >
      <Editor
        fits
        label={t(script.title)}
        value={source}
        onChange={setSource}
        {...(blocked ? {} : { onRun: () => onRun(source) })}
      />
      {ran ? <ResultView clusterId={clusterId} ran={ran} rows={pageRows} /> : null}
    </Panel>
  );
}
