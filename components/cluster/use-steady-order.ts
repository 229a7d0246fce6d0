'use client';

import { useEffect, useRef, useState } from 'react';

const REST_MS = 2000;

/** Keeps rows in place until the pointer has rested, so that a click lands where it was aimed. Call `hold` when it moves. */
export function useSteadyOrder<T extends { name: string }>(rows: T[]): [rows: T[], hold: () => void] {
  const [held, setHeld] = useState<string[]>();
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const hold = (): void => {
    if (!held) setHeld(rows.map(({ name }) => name));
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setHeld(undefined), REST_MS);
  };
  const placeOf = ({ name }: T): number =>
    held?.includes(name) ? held.indexOf(name) : Number.MAX_SAFE_INTEGER;
  return [held ? [...rows].sort((a, b) => placeOf(a) - placeOf(b)) : rows, hold];
}
