'use client'
import { type ReactNode, type RefObject, useEffect, useMemo } from 'react'
import { toast } from '@/app/_ui/overlays/toast'
import { commands } from '../../commands'
import { SecondConditionDialog } from '../../conditions/second-condition-dialog'
import { ConnectDialog } from '../../overlays/connect-dialog'
import { KeepSecret } from '../../overlays/keep-secret'
import { BrickPicker } from '../../overlays/picker'
import { useEditor, useEditorStore } from '../../state/context'
import { customInsideTexts as texts } from '../../texts/custom-inside'
import { useKeys } from '../../use-keys'
import { ImportBrickDialog } from '../library/import-brick-dialog'
import { SaveBrickDialog } from '../save/save-brick-dialog'
import { CustomUpdate } from '../update/custom-update'

/** A custom brick has no notes or groups, and its editor has no search bar or bottom panel. */
const EXCLUDED_COMMANDS = ['edit.add-note', 'edit.group', 'view.find', 'view.problems']

/** The shortcuts and dialogs of a custom brick’s editor. `nested` shows the inside of a custom brick within it. */
export function EditorOverlays({ frame, nested }: { frame: RefObject<HTMLElement | null>; nested: ReactNode }) {
  const overlay = useEditor((state) => state.overlay)
  const scope = useMemo(
    () => ({ frame, commands: commands.filter(({ id }) => /^(edit|view|custom)\./.test(id) && !EXCLUDED_COMMANDS.includes(id)) }),
    [frame],
  )
  useKeys(true, scope)
  switch (overlay?.kind) {
    case undefined:
      return null
    case 'picker':
      return <BrickPicker overlay={overlay} />
    case 'connect':
      return <ConnectDialog node={overlay.node} />
    case 'second-condition':
      return <SecondConditionDialog overlay={overlay} />
    case 'keep-secret':
      return <KeepSecret fix={overlay.fix} />
    case 'custom-save':
      return <SaveBrickDialog />
    case 'custom-import':
      return <ImportBrickDialog file={overlay.file} />
    case 'custom-update':
      return <CustomUpdate />
    case 'custom-inside':
      return nested
    default:
      return <Unavailable />
  }
}

function Unavailable() {
  const store = useEditorStore()
  useEffect(() => {
    toast.info(texts.editor.notHere, { id: 'not-here' })
    store.getState().set({ overlay: undefined })
  }, [store])
  return null
}
