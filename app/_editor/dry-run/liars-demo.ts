import { userInputCount } from '../canvas/focus-brick'
import { initialDryRunState } from '../state/dry-run'
import type { EditorStore } from '../state/store'
import { startDryRun } from './lazy-run-dry'

/** The template of the demo. Its prices are simulated, so it needs no network, and a link may run it without asking. */
export const LIARS_TEMPLATE = 'eth-usd-demo'

/** Starts a dry run in which two of the seven workers report a wrong value, with the faults and each worker’s value in view. */
export function showLiars(store: EditorStore): void {
  const dry = { ...initialDryRunState(), faults: { lie: 2 } }
  store.getState().set({ dry, aside: 'faults', panel: 'workers', palette: 'rail' })
  fitAfterDryRun(store)
  startDryRun(store)
}

/** The view opens before the result and the list of workers take their room. It is fitted again then, unless the user has taken over. */
function fitAfterDryRun(store: EditorStore): void {
  const inputsAtStart = userInputCount()
  const unsubscribe = store.subscribe(({ dry }) => {
    if (dry.run.state !== 'done') return
    unsubscribe()
    if (userInputCount() === inputsAtStart) requestAnimationFrame(() => store.getState().canvas?.fitReadably())
  })
}
