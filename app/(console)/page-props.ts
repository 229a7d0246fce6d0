import type { ReactNode } from 'react';

export interface ClusterPageProps {
  params: Promise<{ clusterId: string }>;
}

export type ClusterLayoutProps = ClusterPageProps & { children: ReactNode };

export interface SearchProps {
  searchParams: Promise<Record<string, string | string[] | undefined>>;
}
