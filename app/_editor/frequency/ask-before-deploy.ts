import { toast } from '@/app/_ui/overlays/toast'
import type { EditorState } from '../state/editor-state'
import { frequencyTexts as texts } from './texts'

/** Shows the first question that is still open, and returns whether there is one. A deployment must not guess its answer. */
export function askBeforeDeploy(state: EditorState): boolean {
  const [node] = [...(state.compiled.answers ?? [])].find(([, { isOpen }]) => isOpen) ?? []
  if (node === undefined) return false
  state.set({ aside: 'brick' })
  state.select([node])
  state.canvas?.reveal(node)
  // The brick may already be selected, with its inspector scrolled past the question.
  globalThis.document?.querySelector('[data-frequency-question]')?.scrollIntoView({ block: 'nearest' })
  toast.info(texts.beforeDeploy, { id: 'frequency' })
  return true
}
