import type { Metadata } from 'next';
import { DataTab } from '@/components/workspace/data/data-tab';
import { nodesOf } from '@/lib/core/topology/nodes';
import { pageUser } from '@/lib/identity/auth/session';
import type { ClusterPageProps, SearchProps } from '../../../page-props';
import { clusterOr404 } from '../cluster';
import { FeatureGate } from '../feature-gate';

export const metadata: Metadata = { title: 'Data · 数据' };

export default async function DataPage({ params, searchParams }: ClusterPageProps & SearchProps) {
  const user = await pageUser('viewer', params);
  const { id, spec } = await clusterOr404((await params).clusterId);
  const { without } = await searchParams;
  return (
    <FeatureGate clusterId={id} feature="data">
      <DataTab
        clusterId={id}
        userRole={user.role}
        nodes={nodesOf(spec, 'datanode').map(({ alias }) => alias)}
        without={typeof without === 'string' ? without : undefined}
      />
    </FeatureGate>
  );
}
