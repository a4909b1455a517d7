'use client'
import * as Radix from 'radix-ui/popover'
import { useMemo, useRef } from 'react'
import { BrickIcon } from '@/app/_graph/marks/brick-icon'
import { rankWithPresets } from '../catalogue/presets'
import { addWired } from '../conditions/draw-wire'
import { libraryTexts } from '../custom/library/texts'
import { useMyBricks } from '../custom/library/use-my-bricks'
import { sectionsOf } from '../palette/sections'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'
import { ChooseList } from './choose-list'
import { customOffers, type PickerChoice, type PickerOverlay, pickerChoices } from './picker-choices'

/** A popover with the bricks that fit a loose wire end or a wire. Without either, it lists all bricks. */
export function BrickPicker({ overlay }: { overlay: PickerOverlay }) {
  const store = useEditorStore()
  const bricks = useEditor((state) => state.bricks)
  const graph = useEditor((state) => state.history.present)
  const views = useEditor((state) => state.compiled.views)
  const catalogue = useEditor((state) => state.catalogue)
  const close = () => store.getState().set({ overlay: undefined })
  const { bricks: customBricks } = useMyBricks()
  const offersFor = useMemo(() => {
    const graphContext = { graph, views, catalogue }
    const builtIn = sectionsOf(bricks).flatMap((section) => section.bricks)
    const custom = customBricks.flatMap((one) => customOffers(overlay, one, graphContext))
    return (search: string) => pickerChoices(overlay, graphContext, { builtIn, custom }, search)
  }, [overlay, bricks, customBricks, graph, views, catalogue])
  const texts = overlay.splice ? editorTexts.splice : editorTexts.picker
  const added = useRef<string | undefined>(undefined)
  function choose({ announcement, apply }: PickerChoice) {
    const state = store.getState()
    state.endUndoStep()
    const edit = apply(state.history.present)
    // The picker closes first, because the new brick’s wire may open a question.
    state.set({ aside: 'brick', overlay: undefined })
    addWired(store, edit)
    ;[added.current] = edit.selection ?? []
    state.announce(announcement)
  }
  /** Returns the focus to the added brick, or to where it was on the canvas. */
  function restoreFocus(event: Event) {
    event.preventDefault()
    const { canvas, overlay: next } = store.getState()
    if (next?.kind === 'second-condition') return
    if (added.current === undefined) canvas?.focusCanvas()
    else canvas?.focus(added.current)
  }
  return (
    <Radix.Root open onOpenChange={(open) => !open && close()}>
      <Radix.Anchor style={{ position: 'fixed', left: overlay.screen.x, top: overlay.screen.y }} />
      <Radix.Portal>
        <Radix.Content
          aria-label={texts.title}
          align="start"
          sideOffset={4}
          collisionPadding={8}
          onCloseAutoFocus={restoreFocus}
          className="z-toast w-64 animate-pop-in overflow-hidden rounded-3 border border-line bg-raised shadow-2"
        >
          <ChooseList
            label={texts.title}
            placeholder={editorTexts.picker.placeholder}
            nothing={editorTexts.picker.nothing}
            choices={(search) =>
              offersFor(search).map((offer) => ({
                id: `${offer.brick.id}@${offer.brick.version}`,
                title: offer.brick.title,
                note: offer.isMisfit ? editorTexts.picker.misfit : offer.brick.summary,
                rank: () => rankWithPresets(offer.brick, search),
                icon: <BrickIcon name={offer.brick.icon} />,
                end: offer.isCustom && <span className="shrink-0 text-2xs text-ink-3">{libraryTexts.title}</span>,
                choose: () => choose(offer),
              }))
            }
          />
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  )
}
