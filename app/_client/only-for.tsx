'use client'
import type { ReactNode } from 'react'
import { useMay } from './use-who'

/** Leaves controls out for those whose role in the installation does not allow them. */
export function OnlyFor({ least, children }: { least: 'editor' | 'admin'; children: ReactNode }) {
  return useMay(least) ? children : null
}
