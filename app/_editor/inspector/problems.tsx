'use client'
import { Button } from '@/app/_ui/controls/button'
import type { Diagnostic } from '@/engine/core'
import { PROBLEM_STYLES } from '../show/problem-mark'
import { useEditorStore } from '../state/context'
import type { Problem } from '../state/problems'
import { ProblemFixes } from './fix-buttons'
import { instanceTexts } from './instance/texts'

/** The problems of a brick as a whole, or of a setting that has no field. */
export function Problems({ diagnostics }: { diagnostics: readonly Problem[] }) {
  if (diagnostics.length === 0) return null
  return (
    <ul className="mt-3 flex flex-col gap-2">
      {diagnostics.map((one) => (
        <li
          key={`${one.code}${one.port ?? ''}${one.path ?? ''}${one.inside ? JSON.stringify(one.inside) : ''}`}
          className={`break-words rounded-2 px-2.5 py-2 text-xs ${PROBLEM_STYLES[one.kind].fill}`}
        >
          <p>{one.message}</p>
          <ProblemFixes diagnostics={[one]} className="mt-1.5" />
          <ShowInside diagnostic={one} />
        </li>
      ))}
    </ul>
  )
}

/** Opens a custom brick at the brick that a diagnostic is about. It draws nothing for any other diagnostic. */
export function ShowInside({ diagnostic: { node, inside } }: { diagnostic: Diagnostic }) {
  const store = useEditorStore()
  if (node === undefined || !inside) return null
  return (
    <Button
      size="sm"
      className="mt-1.5"
      onClick={() => store.getState().set({ overlay: { kind: 'custom-inside', node, inner: inside.node } })}
    >
      {instanceTexts.showInside}
    </Button>
  )
}
