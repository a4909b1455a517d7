'use client'
import { createContext, useContext } from 'react'
import type { Deployment } from '@/app/_schemas'
import { lazyComponent } from '@/app/_ui/lazy-component'

const RevokeFiles = lazyComponent(async () => (await import('./revoke-files')).RevokeFiles, { rare: true })

/** The id of the page’s deployment, if any of its versions spends from a Safe. */
export const SafeSpenderContext = createContext<Deployment['id'] | undefined>(undefined)

/** Belongs in each dialog that closes, freezes or moves something, because none of these revokes what a Safe has granted. */
export function RevokeReminder() {
  const id = useContext(SafeSpenderContext)
  return id && <RevokeFiles id={id} />
}
