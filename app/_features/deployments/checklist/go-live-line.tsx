'use client'
import { FlaskConical } from 'lucide-react'
import { useSyncExternalStore } from 'react'
import { hasAnswers } from '@/app/_editor/deploy/go-live/answers-key'
import type { Deployment } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { newDeploymentHrefOf } from '../editor-href'

const texts = { local: 'This deployment is a local trial.', start: 'Go live', resume: 'Continue going live' }

function onStorage(listener: () => void) {
  addEventListener('storage', listener)
  return () => removeEventListener('storage', listener)
}

/** The first step from a deployment on a local chain to a real one. */
export function GoLiveLine({ deployment }: { deployment: Deployment }) {
  const hasBegun = useSyncExternalStore(
    onStorage,
    () => hasAnswers(deployment.workflowId ?? ''),
    () => false,
  )
  return (
    <div className="flex min-h-row items-center gap-2 rounded-3 bg-hover px-3 py-1.5 text-xs">
      <FlaskConical size={14} aria-hidden="true" className="shrink-0 text-ink-2" />
      <span className="min-w-0 flex-1 font-medium">{texts.local}</span>
      <ButtonLink size="sm" href={`${newDeploymentHrefOf(deployment, [])}&live=1`}>
        {hasBegun ? texts.resume : texts.start}
      </ButtonLink>
    </div>
  )
}
