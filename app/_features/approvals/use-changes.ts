'use client'
import { useEffect, useState } from 'react'
import { type Problem, toProblem } from '@/app/_client/api'
import { importOnDemand } from '@/app/_client/import-on-demand'
import type { ProposalDetails } from '@/app/_schemas'
import type { VersionChanges } from './describe-changes'

type ChangesState = { state: 'loading' } | { state: 'ready'; changes: VersionChanges } | { state: 'failed'; problem: Problem }

/** Computes what a proposed version changes. Returns undefined for a proposal that sets no terms or is withdrawn, which loads none of that code. */
export function useChanges(proposal: ProposalDetails): ChangesState | undefined {
  // The signed act never changes, so later replies for the same proposal are not compared again.
  const [first] = useState(proposal)
  const [state, setState] = useState<ChangesState>({ state: 'loading' })
  const isUpgrade = first.signed.act.action === 'upgrade' && first.status !== 'withdrawn'
  useEffect(() => {
    if (!isUpgrade) return
    importOnDemand(() => import('./review-upgrade'))
      .then(({ reviewUpgrade }) => reviewUpgrade(first))
      .then(
        (changes) => setState({ state: 'ready', changes }),
        (error: unknown) => setState({ state: 'failed', problem: toProblem(error) }),
      )
  }, [first, isUpgrade])
  return isUpgrade ? state : undefined
}
