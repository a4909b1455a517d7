'use client'
import { createContext, useContext } from 'react'
import type { Deployment } from '@/app/_schemas'
import { ToneText } from '@/app/_ui/display/tone-text'
import { describeMove, describeStop } from '@/engine/core'

/** The deployment whose page or dialog is shown. */
export const ConsumedDeploymentContext = createContext<Pick<Deployment, 'consumer' | 'targets'> | undefined>(undefined)

/** Says what stopping or moving a deployment’s feeds does to their consumer. It renders nothing if there are no feeds. */
export function ConsumerEffect({ of }: { of: 'stop' | 'move' }) {
  const deployment = useContext(ConsumedDeploymentContext)
  if (!deployment?.targets.some(({ feed }) => feed)) return null
  return (
    <ToneText tone="warn" className="text-xs">
      {(of === 'stop' ? describeStop : describeMove)(deployment.consumer)}
    </ToneText>
  )
}
