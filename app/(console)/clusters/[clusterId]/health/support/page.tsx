import type { Metadata } from 'next';
import { SupportPage } from '@/components/health/support/support-page';
import { pageUser } from '@/lib/identity/auth/session';
import { clusterOr404 } from '../../cluster';

export const metadata: Metadata = { title: 'Support bundle · 诊断包' };

interface Props {
  params: Promise<{ clusterId: string }>;
  searchParams: Promise<{ node?: string | string[] }>;
}

export default async function Page({ params, searchParams }: Props) {
  await pageUser('operator', params);
  const { id, spec } = await clusterOr404((await params).clusterId);
  const { node } = await searchParams;
  const aliases = spec.nodes.map(({ alias }) => alias);
  const chosen = aliases.find((alias) => alias === node);
  return <SupportPage key={chosen} clusterId={id} aliases={aliases} node={chosen} />;
}
