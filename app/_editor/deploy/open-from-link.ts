import { toast } from '@/app/_ui/overlays/toast'
import { backtestDisabledReason, deployDisabledReason } from '../commands/workflow'
import { askBeforeDeploy } from '../frequency/ask-before-deploy'
import type { EditorStore } from '../state/store'

const texts = {
  refused: { deploy: 'This workflow cannot be deployed', backtest: 'This workflow cannot be backtested' },
  readOnly: 'You can only view it. Ask its owner for access.',
}

/**
 * Opens the sheet for `/w/<id>?deploy=1` or `?backtest=1`, or says why not. The flag is removed, so that a reload shows the editor. Go live
 * keeps it, so that a reload returns to the same question.
 */
export function openLinkedSheet(store: EditorStore, kind: 'deploy' | 'backtest'): void {
  const state = store.getState()
  const disabledReason = kind === 'deploy' ? deployDisabledReason : backtestDisabledReason
  const refusal = state.readOnly ? texts.readOnly : disabledReason({ graph: state.history.present, state })
  if (refusal !== undefined) toast.warn(texts.refused[kind], { text: refusal, durationMs: 20_000 })
  else if (kind !== 'deploy' || !askBeforeDeploy(state)) state.set({ overlay: { kind } })
  const url = new URL(location.href)
  if (!url.searchParams.has(kind) || (refusal === undefined && url.searchParams.has('live'))) return
  url.searchParams.delete(kind)
  history.replaceState(null, '', url)
}
