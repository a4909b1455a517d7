'use client'
import { useCallback, useEffect, useRef, useState } from 'react'
import { offline, type Problem, ProblemError, readProblem, routePath, streams, toProblem } from '@/app/_client/api'
import type { Run } from '@/app/_schemas'
import type { RunView } from '@/engine/core'
import type { EvidenceVerdict } from './check-evidence'
import type { RunChecks } from './member-checks'

/** The state of the replay in the browser. */
export type Verified =
  | { state: 'later' }
  | { state: 'offered'; start: () => void }
  | { state: 'checking' }
  | { state: 'failed'; problem: Problem; again: () => void }
  | { state: 'done'; verdict: EvidenceVerdict; again: () => void }

/** Returns the URL of a run’s evidence. */
export const evidencePath = (id: string): string => routePath(streams.runEvidence.path, { id })

/** Fetches the evidence as it is, byte for byte. @throws {ProblemError} */
async function loadEvidence(id: string): Promise<string> {
  let reply: Response
  try {
    reply = await fetch(evidencePath(id), { cache: 'no-store' })
  } catch (cause) {
    throw offline(cause)
  }
  const text = await reply.text()
  if (reply.ok) return text
  throw new ProblemError(readProblem(reply, text))
}

/**
 * Replays a run’s evidence in this browser once there is something to replay, and again when the run has ended. With `onDemand` it waits
 * for the user, because large evidence takes long to download and blocks the tab while it is replayed.
 */
export function useVerified(id: string, view: RunView, { enabled, onDemand }: { enabled: boolean; onDemand: boolean }): Verified {
  const [verified, setVerified] = useState<Verified>({ state: 'later' })
  const viewRef = useRef(view)
  viewRef.current = view
  const latestRequestId = useRef(0)
  const check = useCallback(async () => {
    latestRequestId.current += 1
    const requestId = latestRequestId.current
    setVerified((before) => (before.state === 'done' ? before : { state: 'checking' }))
    let next: Verified
    const again = () => void check()
    try {
      const [text, { checkEvidence }] = await Promise.all([loadEvidence(id), import('./check-evidence')])
      next = { state: 'done', verdict: await checkEvidence(text, viewRef.current), again }
    } catch (error) {
      next = { state: 'failed', problem: toProblem(error), again }
    }
    if (requestId === latestRequestId.current) setVerified(next)
  }, [id])

  const final = view.stages.find((stage) => stage.id === 'final')?.state
  const stage = view.status.kind === 'ended' ? `ended ${final}` : view.agreement || view.refusal ? 'judged' : ''
  useEffect(() => {
    if (stage === '' || !enabled) return
    if (!onDemand) return void check()
    // A check of an earlier stage is outdated, even if it is still in progress.
    latestRequestId.current += 1
    setVerified({ state: 'offered', start: () => void check() })
  }, [stage, check, enabled, onDemand])
  return verified
}

/** Verifies every signature of each new reply. Returns undefined until the first verification has finished. */
export function useChecks(run: Run | undefined, view: RunView): RunChecks | undefined {
  const [checks, setChecks] = useState<RunChecks>()
  useEffect(() => {
    if (!run || view.members.length === 0) return
    let current = true
    void import('./check-run')
      .then(({ checkRun }) => checkRun(run, view))
      .then((found) => {
        if (current) setChecks(found)
      })
    return () => {
      current = false
    }
  }, [run, view])
  return checks
}
