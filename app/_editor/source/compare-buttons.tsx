'use client'
import { Columns2 } from 'lucide-react'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { refusedSources } from './refusals'

/** Opens the response that a source refused in the last dry run beside the confirmed one. Without `node`, each such source has a button. */
export function CompareButtons({ node, className }: { node?: string; className?: string }) {
  const store = useEditorStore()
  const run = useEditor((state) => state.dry.run)
  const readOnly = useEditor((state) => state.readOnly)
  const sources = run.state === 'done' && !readOnly ? refusedSources(run).filter((each) => each.node === (node ?? each.node)) : []
  if (sources.length === 0) return null
  const { compare } = editorTexts.inspector.source
  return (
    <div className={cx('flex flex-wrap gap-1.5', className)}>
      {sources.map(({ name, node: id, entry }) => (
        <Button
          key={`${id} ${name}`}
          size="sm"
          className="text-accent"
          icon={<Columns2 size={13} aria-hidden="true" />}
          onClick={() => store.getState().set({ overlay: { kind: 'source', node: id, entry, refused: true } })}
        >
          {sources.length > 1 || entry !== undefined ? `${compare}: ${name}` : compare}
        </Button>
      ))}
    </div>
  )
}
