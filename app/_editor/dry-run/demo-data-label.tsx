'use client'
import { useMemo } from 'react'
import { DemoDataBadge } from '@/app/_graph/marks/demo-data-badge'
import { usesDemoData } from '@/engine/core'
import { useEditor } from '../state/context'

/** Labels the workflow in the editor if any of its data is generated. */
export function DemoDataLabel() {
  const compiled = useEditor((state) => state.compiled.ready?.compiled)
  const catalogue = useEditor((state) => state.catalogue)
  const isDemo = useMemo(() => compiled !== undefined && usesDemoData(compiled, catalogue), [compiled, catalogue])
  return isDemo ? <DemoDataBadge /> : null
}
