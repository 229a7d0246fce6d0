import type { Metadata } from 'next';
import { ScriptsLocked } from '@/components/change-control/scripts-locked';
import { Workspace } from '@/components/workspace/query/workspace';
import { runsQueries } from '@/lib/core/topology/roles';
import { pageUser } from '@/lib/identity/auth/session';
import { TableRef } from '@/lib/workspace/data/types';
import { areScriptsLocked } from '@/lib/workspace/query/own-account';
import type { ClusterPageProps, SearchProps } from '../../../page-props';
import { clusterOr404 } from '../cluster';
import { FeatureGate } from '../feature-gate';
import { AccountGate } from './account-gate';

export const metadata: Metadata = { title: 'Query · 查询' };

export default async function QueryPage({ params, searchParams }: ClusterPageProps & SearchProps) {
  const user = await pageUser('operator', params);
  const { id, spec } = await clusterOr404((await params).clusterId);
  const table = TableRef.omit({ mark: true }).safeParse(await searchParams);
  const nodes = spec.nodes.filter(runsQueries);
  const isLocked = await areScriptsLocked(id, user);
  return (
    <>
      <FeatureGate clusterId={id} feature="editor" />
      <AccountGate clusterId={id}>
        {isLocked ? <ScriptsLocked clusterId={id} /> : null}
        <Workspace
          clusterId={id}
          userId={user.id}
          nodes={nodes.map(({ alias }) => alias)}
          table={table.data}
          isLocked={isLocked}
        />
      </AccountGate>
    </>
  );
}
