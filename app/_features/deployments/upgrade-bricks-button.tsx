'use client'
import { Wrench } from 'lucide-react'
import { useState } from 'react'
import type { Deployment } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { deploymentTexts } from './texts'

/** The sheet is loaded on demand, because it imports every brick. */
const UpgradeBricksSheet = lazyComponent(() => import('./upgrade-bricks-sheet').then((module) => module.UpgradeBricksSheet), { rare: true })

/** Opens the deploy sheet for the running version with today’s bricks, which the owner then only has to sign. */
export function UpgradeBricksButton({ deployment }: { deployment: Deployment }) {
  const [isOpen, setIsOpen] = useState(false)
  return (
    <>
      <Button size="sm" icon={<Wrench size={13} aria-hidden="true" />} onClick={() => setIsOpen(true)}>
        {deploymentTexts.notices.upgrade}
      </Button>
      {isOpen && <UpgradeBricksSheet deployment={deployment} onOpenChange={setIsOpen} />}
    </>
  )
}
