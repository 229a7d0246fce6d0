'use client';

import { type ReactNode, useEffect } from 'react';
import { tabQueries } from '@/components/form/outdate';
import { claimTab, followSignOut, releaseTabs } from '@/lib/core/tab-storage';

/** Keeps what the tab stored and cached for one user from the next. Give it the user's id as its key. */
export function TabOwner({ userId, children }: { userId: string; children: ReactNode }) {
  // Not in an effect, which would run after the children have read the tab's values.
  if (typeof window !== 'undefined' && claimTab(userId)) tabQueries.clear();
  useEffect(followSignOut, []);
  return children;
}

interface FormProps {
  signOut: () => Promise<void>;
  className: string;
  children: ReactNode;
}

export function SignOutForm({ signOut, ...rest }: FormProps) {
  const release = () => {
    releaseTabs();
    tabQueries.clear();
  };
  return <form action={signOut} onSubmit={release} {...rest} />;
}
