'use client'
import { useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { FixProps } from './item-fix'

const GoLiveDialog = lazyComponent(async () => (await import('./go-live-dialog')).GoLiveDialog, { rare: true })

const texts = { local: 'This deployment is a local trial.', action: 'Go live' }

/** The first step from a deployment on a local chain to a real one. */
export function GoLiveLine(props: Pick<FixProps, 'deployment' | 'chains'>) {
  const [isOpen, setOpen] = useState(false)
  return (
    <div className="flex items-center justify-between gap-2 px-3 text-ink-2 text-xs">
      {texts.local}
      <Button size="sm" onClick={() => setOpen(true)}>
        {texts.action}
      </Button>
      {isOpen && <GoLiveDialog {...props} onClose={() => setOpen(false)} />}
    </div>
  )
}
