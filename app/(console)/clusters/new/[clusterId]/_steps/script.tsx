import type { ComponentProps, ReactNode } from 'react';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { ScriptConsole } from '@/components/wizard/script-console';
import { Summary } from '@/components/wizard/summary';
import { WayOn } from '@/components/wizard/way-on';
import { Why } from '@/components/wizard/why';
import { getT } from '@/lib/i18n/locale';
import { createDatabaseScripts, queryScripts } from '@/lib/operations/deploy/tutorial-scripts';
import type { Text } from '@/lib/text';
import { nodesOf } from '@/lib/topology/nodes';
import type { StepData } from './data';

async function NotStarted({ clusterId }: { clusterId: string }) {
  const t = await getT();
  return (
    <Notice
      kind="warning"
      title={t({ en: 'The cluster is not started yet.', zh: '集群尚未启动。' })}
      action={
        <Link className={buttonClass('primary', true)} href={`/clusters/new/${clusterId}/start`}>
          {t({ en: 'Go to step 4', zh: '前往第四步' })}
        </Link>
      }
    />
  );
}

interface Scripted extends StepData {
  step: 'database' | 'query';
  why: Text;
  on: 'datanode' | 'computenode';
  scripts: ComponentProps<typeof ScriptConsole>['scripts'];
  children?: ReactNode;
}

async function ScriptStep({ cluster, done, step, why, on, scripts, children }: Scripted) {
  const t = await getT();
  const started = done.includes('start') || cluster.deployed;
  const isLast = step === 'query';
  return (
    <div className="flex flex-col gap-4">
      <Why>{t(why)}</Why>
      {started ? null : <NotStarted clusterId={cluster.id} />}
      <ScriptConsole
        clusterId={cluster.id}
        step={step}
        nodes={nodesOf(cluster.spec, on).map(({ alias }) => alias)}
        scripts={scripts}
        started={started}
      />
      {children}
      <WayOn
        about={t({
          en: 'These scripts are an example. Your own run in the query workspace.',
          zh: '以上脚本仅为示例，您可在查询工作区执行自己的脚本。',
        })}
      >
        {started ? (
          <Link className={buttonClass(isLast ? 'primary' : 'plain')} href={`/clusters/${cluster.id}/query`}>
            {t({ en: 'Open the query workspace', zh: '打开查询工作区' })}
          </Link>
        ) : null}
        {isLast ? null : (
          <Link className={buttonClass('primary')} href={`/clusters/new/${cluster.id}/query`}>
            {t({ en: 'Next step', zh: '下一步' })}
          </Link>
        )}
      </WayOn>
    </div>
  );
}

export function DatabaseStep(data: StepData) {
  return (
    <ScriptStep
      {...data}
      step="database"
      why={{
        en: 'A data node stores data and can compute too. This script creates a database partitioned by day with one table, generates one day of one-minute bars for 5,000 securities and appends them.',
        zh: '数据节点既存储数据也可用于计算。以下脚本创建按日分区的数据库和分区表，模拟 5000 只股票一天的 1 分钟 K 线并写入。',
      }}
      on="datanode"
      scripts={createDatabaseScripts}
    />
  );
}

export function QueryStep(data: StepData) {
  return (
    <ScriptStep
      {...data}
      step="query"
      why={{
        en: 'A compute node stores nothing: it loads the table’s metadata and computes on what the data nodes hold, so that heavy queries do not slow down writing.',
        zh: '计算节点不存储数据：它只加载表的元数据，并对数据节点上的数据进行计算，从而避免繁重查询影响写入。',
      }}
      on="computenode"
      scripts={queryScripts}
    >
      {data.done.includes('query') ? <Summary cluster={data.cluster} /> : null}
    </ScriptStep>
  );
}
