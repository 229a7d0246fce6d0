'use client';

import { useQueryClient } from '@tanstack/react-query';
import { Play, Square } from 'lucide-react';
import { useEffect, useState } from 'react';
import { post, read } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { controlClass, Options } from '@/components/ui/field';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { useToast } from '@/components/ui/toast';
import { useT } from '@/lib/core/i18n/client';
import type { NamedTable } from '@/lib/workspace/query/named-tables';
import { Editor } from './editor';
import type { Word } from './language';
import { lastRun, type Ran, runScript } from './requests';
import { DoneBadge, ResultView } from './result-view';
import type { QueryTab } from './tabs';
import { Variables } from './variables';

const rows = 100;

interface Props {
  clusterId: string;
  tab: QueryTab;
  nodes: string[];
  words: Word[];
  isLocked: boolean;
  onChange: (part: Partial<QueryTab>) => void;
}

/** A session on a node. It runs scripts in sequence and keeps their variables, even after the user leaves the page. */
function useSession(
  clusterId: string,
  { node, session }: QueryTab,
  keep: (session: QueryTab['session']) => void,
) {
  const toast = useToast();
  const t = useT();
  const [ran, setRan] = useState<Ran>();
  const [running, setRunning] = useState(false);
  const [renewed, setRenewed] = useState(false);
  const shell = session?.node === node ? session : undefined;
  const follow = async (answer: Promise<Ran | undefined>) => {
    setRunning(true);
    setRan(undefined);
    setRan(await answer);
    setRunning(false);
  };
  const begin = async (script: string): Promise<Ran | undefined> => {
    try {
      const { shellId } = await post('openShell', { clusterId, alias: node, shellId: shell?.id });
      setRenewed(shell !== undefined && shell.id !== shellId);
      keep({ id: shellId, node });
      return await runScript(clusterId, { alias: node, script, shellId }, { rows });
    } catch (error) {
      return { prints: [], durationMs: 0, ranAt: Date.now(), error: shownError(error) };
    }
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, for whoever comes back
  useEffect(() => {
    if (shell) void follow(lastRun(clusterId, shell.id, { rows }));
  }, []);
  return {
    run: async (script: string) => {
      if (!running && script.trim() !== '') await follow(begin(script));
    },
    cancel: () => {
      if (shell)
        post('cancelScript', { clusterId, shellId: shell.id }).catch((error) =>
          toast('error', t(shownError(error).text)),
        );
    },
    ran,
    running,
    shell,
    renewed,
  };
}

const columnsKeptMs = 300_000;

/** Returns a function that fetches a table's columns for completion. */
function useColumns(clusterId: string, alias: string) {
  const queries = useQueryClient();
  return ({ database, name }: NamedTable) => {
    const table = { clusterId, alias, database, name };
    return queries.fetchQuery({
      queryKey: ['listTableColumns', table],
      queryFn: () => read('listTableColumns', table),
      staleTime: columnsKeptMs,
    });
  };
}

/** One script with its node, its result and its variables. */
export function QueryPane({ clusterId, tab, nodes, words, isLocked, onChange }: Props) {
  const t = useT();
  const { run, cancel, ran, running, shell, renewed } = useSession(clusterId, tab, (session) =>
    onChange({ session }),
  );
  const columnsOf = useColumns(clusterId, tab.node);
  const [selection, setSelection] = useState('');
  const start = () => void (isLocked || run(selection || tab.text));
  return (
    <Panel
      title={
        <label className="flex items-center gap-2 whitespace-nowrap font-normal">
          {t({ en: 'Node', zh: '节点' })}
          <select
            className={`${controlClass} w-48`}
            value={tab.node}
            disabled={running}
            onChange={(e) => onChange({ node: e.target.value })}
          >
            <Options of={nodes} />
          </select>
        </label>
      }
      actions={
        <>
          <DoneBadge ran={ran} />
          {running ? (
            <Button small onClick={cancel}>
              <Square aria-hidden className="size-3.5" />
              {t({ en: 'Cancel', zh: '取消执行' })}
            </Button>
          ) : null}
          <Button
            small
            kind="primary"
            busy={running}
            blocked={isLocked && t({ en: 'Scripts are locked.', zh: '脚本执行已锁定。' })}
            onClick={start}
            title="Ctrl+Enter"
          >
            <Play aria-hidden className="size-3.5" />
            {selection ? t({ en: 'Run selection', zh: '执行选中部分' }) : t({ en: 'Run', zh: '执行' })}
          </Button>
        </>
      }
    >
      <Editor
        label={t({ en: `Script ${tab.number}`, zh: `脚本 ${tab.number}` })}
        value={tab.text}
        onChange={(text) => onChange({ text })}
        onRun={start}
        onSelect={setSelection}
        focused
        words={words}
        columnsOf={columnsOf}
      />
      {renewed && ran ? (
        <Notice
          kind="info"
          title={t({
            en: 'Your session had expired, so the script ran in a new session. Variables from the old session are lost.',
            zh: '原会话已结束，脚本已在新会话中执行，之前的变量已失效。',
          })}
        />
      ) : null}
      {ran ? (
        <ResultView
          clusterId={clusterId}
          ran={ran}
          rows={rows}
          chart={tab.chart}
          onChart={(chart) => onChange({ chart })}
        />
      ) : null}
      {shell && ran ? <Variables clusterId={clusterId} shellId={shell.id} /> : null}
    </Panel>
  );
}
