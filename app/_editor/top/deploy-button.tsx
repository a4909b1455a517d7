'use client'
import { useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { lazyComponent } from '../../_ui/lazy-component'
import { useRun } from '../commands/use-run'
import { deploy } from '../commands/workflow'
import { useEditor } from '../state/context'
import type { Problem } from '../state/problems'
import { editorTexts } from '../texts'
import { deployBlockers } from './missing'

const MissingList = lazyComponent(() => import('./missing-list').then(({ MissingList }) => MissingList), {
  fallback: <Button data-tour="deploy">{editorTexts.top.deploy}</Button>,
})

/** Opens the deploy sheet, or lists what the workflow still lacks. */
export function DeployButton() {
  const compiled = useEditor((state) => state.compiled)
  const run = useRun()
  const missing = deployBlockers(compiled)
  if (missing.length > 0) return <IncompleteButton missing={missing} />
  return (
    <Button data-tour="deploy" variant="primary" onClick={() => run(deploy)}>
      {editorTexts.top.deploy}
    </Button>
  )
}

/** The list’s code is not part of the page’s first load, so the button is a plain one until its first click. */
function IncompleteButton({ missing }: { missing: readonly Problem[] }) {
  const [wasClicked, setClicked] = useState(false)
  const button = (
    <Button data-tour="deploy" aria-haspopup="dialog" title={editorTexts.missing.short(missing.length)} onClick={() => setClicked(true)}>
      {editorTexts.top.deploy}
    </Button>
  )
  return wasClicked ? <MissingList missing={missing} trigger={button} /> : button
}
