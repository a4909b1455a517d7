'use client'
import { Columns2 } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { refusedReaders } from './refusals'

/** Opens the response that a reader refused in the last dry run beside the confirmed one. Without `node`, each such reader has a button. */
export function CompareButtons({ node, className }: { node?: string; className?: string }) {
  const store = useEditorStore()
  const run = useEditor((state) => state.dry.run)
  const readOnly = useEditor((state) => state.readOnly)
  const readers = run.state === 'done' && !readOnly ? refusedReaders(run).filter((id) => id === (node ?? id)) : []
  if (readers.length === 0) return null
  const { compare } = editorTexts.inspector.source
  return (
    <div className={cx('flex flex-wrap gap-1.5', className)}>
      {readers.map((id) => (
        <Button
          key={id}
          size="sm"
          className="text-accent"
          icon={<Columns2 size={13} aria-hidden="true" />}
          onClick={() => store.getState().set({ overlay: { kind: 'source', node: id, refused: true } })}
        >
          {readers.length > 1 ? `${compare}: ${id}` : compare}
        </Button>
      ))}
    </div>
  )
}
