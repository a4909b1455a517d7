'use client'
import { ShieldAlert } from 'lucide-react'
import { useState } from 'react'
import type { Deployment, HeldValue } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { TimeAgo } from '@/app/_ui/display/time-ago'
import { formatUtc } from '@/app/_ui/format'
import { formatNumber } from '@/app/_ui/format-number'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { describeStop } from '@/engine/core'
import { holdTexts as texts } from './hold-texts'
import { Notice } from './notice'

const ReleaseDialog = lazyComponent(() => import('./release-dialog').then(({ ReleaseDialog }) => ReleaseDialog), { rare: true })

const describeJump = ({ name, value, reference, expected }: HeldValue): string =>
  expected
    ? texts.unexpected(
        name,
        formatNumber(value, { among: [expected.min, expected.max].filter(Boolean) }),
        expected.min ? formatNumber(expected.min) : '−∞',
        expected.max ? formatNumber(expected.max) : '∞',
      )
    : texts.jump(name, formatNumber(value, { among: [reference] }), formatNumber(reference, { among: [value] }))

/** The values that a deployment holds, and the way to release them. */
export function HoldNotice({ deployment, held }: { deployment: Deployment; held: readonly HeldValue[] }) {
  const [isReleasing, setReleasing] = useState(false)
  const isReleased = held.every(({ isAccepted }) => isAccepted)
  const automaticMs = Math.min(...held.flatMap(({ releaseMs }) => releaseMs ?? []))
  return (
    <>
      <Notice
        icon={<ShieldAlert size={14} />}
        lead={texts.lead(held.length)}
        action={
          <>
            <TimeAgo atMs={Math.min(...held.map(({ sinceMs }) => sinceMs))} className="text-ink-2" />
            {!isReleased && deployment.role !== 'viewer' && (
              <Button size="sm" onClick={() => setReleasing(true)}>
                {texts.release}
              </Button>
            )}
          </>
        }
      >
        {held.length === 1 ? held.map(describeJump) : texts.jumps(held.map(({ name }) => name))}{' '}
        {isReleased ? texts.released : Number.isFinite(automaticMs) ? texts.automatic(formatUtc(automaticMs)) : texts.check}
        {!isReleased && deployment.consumer && ` ${describeStop(deployment.consumer)}`}
      </Notice>
      {isReleasing && <ReleaseDialog deployment={deployment} onClose={() => setReleasing(false)} />}
    </>
  )
}
