'use client'
import { Plus } from 'lucide-react'
import { BrickIcon } from '@/app/_graph/marks/brick-icon'
import { useCommandContext } from '../commands/use-run'
import { useAddBrick } from '../palette/use-add-brick'
import { useEditor } from '../state/context'
import { editorTexts } from '../texts'

const texts = editorTexts.empty.firstBrick
const TILE_CLASS =
  'flex flex-col items-center gap-1 rounded-3 border border-line-field border-dashed bg-canvas px-2 py-3 transition-colors duration-hover hover:border-accent hover:bg-raised'

/** The start of a workflow that is built by hand: the usual sources, and the way to every other brick. */
export function FirstBricks() {
  const bricks = useEditor((state) => state.bricks)
  const add = useAddBrick()
  const context = useCommandContext()
  const sources = Object.entries(texts.sources).flatMap(([id, note]) => {
    const brick = bricks.find((one) => one.id === id)
    return brick ? [{ brick, note }] : []
  })
  return (
    <section aria-label={texts.title} className="mt-4 flex flex-col gap-3 text-center">
      <div>
        <h3 className="font-strong text-sm">{texts.title}</h3>
        <p className="text-ink-2 text-xs">{texts.text}</p>
      </div>
      <div className="grid grid-cols-3 gap-2 md:grid-cols-4">
        {sources.map(({ brick, note }) => (
          <button key={brick.id} type="button" className={TILE_CLASS} onClick={() => add(brick, '')}>
            <BrickIcon name={brick.icon} />
            <TileText title={brick.title} note={note} />
          </button>
        ))}
        <button type="button" className={`${TILE_CLASS} max-md:hidden`} onClick={() => context().shell.focusSearch()}>
          <Plus size={15} aria-hidden="true" />
          <TileText {...texts.other} />
        </button>
      </div>
    </section>
  )
}

function TileText({ title, note }: { title: string; note: string }) {
  return (
    <span>
      <span className="block font-medium text-xs">{title}</span>
      <span className="block text-2xs text-ink-3">{note}</span>
    </span>
  )
}
